runs nginx 1.27: nginx:1.27
'**second ReplicaSet**': nginx:1.82
cannot pull the image: ImagePullBackOff
'**maxUnavailable**': 'maxUnavailable: 25%'
'**maxSurge**': 'maxSurge: 25%'
