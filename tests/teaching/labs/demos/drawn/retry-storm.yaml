"queue fills": "queue full"
