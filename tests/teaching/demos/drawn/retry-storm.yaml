plenty of headroom: gets 20/s, can serve 80
'**retry storm**': ['Queue: full', 'gets 180/s, can serve 80']
recovers by itself: gets 20/s, can serve 80
multiply at each layer: 'Queue: full'
