plenty of headroom: gets 30/s, can serve 100
queue fills: queue full
'**retry storm**': queue full
