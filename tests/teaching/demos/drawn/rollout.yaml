runs nginx 1.27: nginx:1.27
'**second ReplicaSet**': ['nginx:1.82', '! min. 3']
cannot pull the image: ImagePullBackOff
'**maxUnavailable**': 'maxUnavailable: 25%'
'**maxSurge**': 'maxSurge: 25%'
keeps trying: [0 of 2 ready, 3 of 4 ready]
down to zero: [scaled to 0, 4 of 4 ready]
one Pod of four. The next: min. 3 available
five in total: max. 5
ten minutes without progress: progress deadline in
