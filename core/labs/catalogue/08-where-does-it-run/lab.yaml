title: Where does it run, and why not there?
about: Make nodes unfit in three ways, and read the scheduler's reasons instead of guessing them.
minutes: 20
concepts: [scheduler, filter, score, node selector, taint, request]
misconceptions:
  - belief: The scheduler looks at how busy the nodes are.
    step: Too big
  - belief: A taint sends pods away from everywhere else.
    step: Keep out
sentences: [44, 45, 46, 47, 48, 49, 50, 51, 52, 53, 54, 55, 56, 62b]
members: 3
workers: 3
profile: classroom
