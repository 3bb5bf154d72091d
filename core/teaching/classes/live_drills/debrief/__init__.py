"""The debrief of a live drill: the steps that an instructor shows in the room view, and the download.

    steps, navigation               the order of the steps, and moving between them
    diagnosis                       the poll about the original fault
    solution, chain, chain_page     the cause and the repair; an outage's chain, and the page that draws it
    results, changes                what each team did, and the commands behind its writes
    comparison                      the teams' charts with their marks
    team_debriefs                   opens the drill's own debrief for each team
    slides, controls, download      the contexts of the room view, the console and the files

Start with: `steps.py`.
"""
