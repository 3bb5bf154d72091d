"**maxUnavailable**": "maxUnavailable: 25%"
"answer all ten": "4 requests"
