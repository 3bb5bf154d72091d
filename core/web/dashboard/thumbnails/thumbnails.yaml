# The pictures of the first screens. A picture is 160 wide and 100 high. It lists its shapes from
# back to front, separated by semicolons or line breaks. X and Y are a shape's center.
#
#   pod X Y [RADIUS]            starting, failed, ended or old; teal, purple or gray
#   member X Y [RADIUS]         of etcd: leader, wait (a candidate) or bad
#   node LEFT TOP WIDTH HEIGHT
#   box LEFT TOP WIDTH HEIGHT   frame (the control plane's tint), or dashed
#   card X Y ICON               a component or an object, with an icon of static/js/icons.js
#   icon X Y [SIZE] ICON
#   line, arrow X Y X Y …       dashed
#   flow X Y X Y …              requests
#   gauge LEFT TOP WIDTH SHARE
#   sign X Y ok|bad
#   text X Y "TEXT"             without spaces, and the same in every language
#
# A shape other than a Pod can end with a tone: ok, wait, bad, mute, blue, teal or purple.

page:
  other: |
    line 80 30 80 48; line 43 56 43 46 117 46 117 56; card 80 22 ship-wheel
    node 10 54 66 38; node 84 54 66 38; pod 46 75; pod 120 75
  introduction: |
    box 6 6 148 42 frame; line 30 27 130 27; line 80 40 80 54; line 43 60 43 54 117 54 117 60
    member 29 27 leader; card 80 27 arrow-left-right; card 130 27 refresh-cw
    node 8 60 68 34; node 84 60 68 34; pod 38 78 10; pod 61 78 10; pod 114 78 10
    pod 137 78 10 starting
  break: |
    node 8 22 64 66 bad; node 88 22 64 66; pod 40 60 14 failed; pod 106 66 12; pod 134 66 12 starting
    arrow 46 38 60 12 134 12 134 48 dashed
  teach: |
    box 26 6 108 54; line 80 24 80 32; line 56 38 56 32 104 32 104 38; member 80 18 8 leader
    pod 56 45 9; pod 80 45 9; pod 104 45 9 failed; line 80 32 80 36
    icon 44 80 26 users; icon 80 80 26 users; icon 116 80 26 users
  challenge: |
    box 6 6 148 40 frame; line 44 26 116 26; card 30 26 crosshair; card 130 26 refresh-cw
    member 80 26 15; icon 80 26 18 users; arrow 70 42 54 57 dashed; arrow 90 42 106 57 dashed
    node 8 60 68 34 bad; node 84 60 68 34; pod 46 78 10 failed; pod 114 78 10; pod 137 78 10 starting
  outages: |
    flow 32 50 62 50 bad; line 92 50 104 50 104 22 122 22 bad; line 104 50 122 50 bad
    line 104 50 104 78 122 78 bad; icon 20 50 users; card 78 50 triangle-alert bad
    pod 132 22 failed; pod 132 50 failed; pod 132 78 failed

topic:
  pods: |
    card 26 50 square-terminal; arrow 46 50 68 50; pod 110 50 38; icon 110 50 34 box inverse
  deployments: |
    line 80 36 80 62; line 36 62 36 48 124 48 124 62; card 80 23 layers blue
    pod 36 74 15; pod 80 74 15; pod 124 74 15 starting
  services: |
    flow 32 50 62 50; flow 88 50 128 20; flow 88 50 128 50; flow 88 50 128 80
    icon 20 50 users; card 74 50 split blue; pod 134 20 12; pod 134 50 12; pod 134 80 12
  configuration: |
    arrow 54 28 94 42; arrow 54 72 94 58; card 34 28 file-cog; card 34 72 key-round; pod 120 50 24
  probes: |
    pod 38 50 25; icon 38 50 26 heart-pulse inverse
    sign 88 34 ok; sign 110 34 ok; sign 132 34 bad; gauge 80 60 62 0.8 wait; line 142 54 142 73 bad
  storage: |
    node 10 8 62 46; node 88 8 62 46; line 44 44 44 76 64 76 dashed; line 122 44 122 76 96 76 blue
    pod 44 32 13 ended; pod 122 32 13; card 80 76 hard-drive
  controllers: |
    arrow 50 30 50 16 110 16 110 28; arrow 110 70 110 84 50 84 50 72
    box 20 32 44 36; icon 42 50 24 arrow-left-right; box 96 32 44 36; icon 118 50 24 refresh-cw
  releases: |
    flow 80 32 108 60; line 80 32 52 60 dashed; card 80 22 split blue
    pod 24 74 12 old; pod 50 74 12 old; pod 110 74 12 teal; pod 136 74 12 teal; arrow 68 74 92 74
  scheduling: |
    arrow 96 22 130 22 130 48; line 44 22 64 22; pod 30 22 12 starting; card 80 22 crosshair
    node 6 52 46 42; node 57 52 46 42; node 108 52 46 42 ok; pod 34 77 10; pod 85 77 10 teal
  jobs: |
    line 80 36 80 62; line 36 62 36 48 124 48 124 62; card 80 23 list-checks
    pod 36 74 15 ended; pod 80 74 15 ended; pod 124 74 15; sign 36 74 ok; sign 80 74 ok
  images: |
    gauge 12 34 34 1 teal; gauge 12 46 34 1 purple; gauge 12 58 34 1; line 50 50 62 50
    card 76 50 package; arrow 94 50 110 50; pod 133 50 20; icon 133 50 20 box inverse
  routing: |
    arrow 26 56 26 24 54 24 dashed; flow 36 70 124 70; box 58 11 52 26; text 84 24 "DNS"
    pod 26 70 13 teal; card 82 70 split blue; pod 136 70 13
  gateways: |
    flow 40 50 60 50 74 28 126 28; flow 60 50 74 72 126 72 teal; card 26 50 globe
    text 96 14 "/a" mute; text 96 87 "/b" mute; pod 134 28 14; pod 134 72 14 teal
  network-policies: |
    box 92 14 60 72 dashed; flow 32 28 112 46; flow 32 74 74 66 bad; pod 24 26 13 teal
    pod 24 76 13 purple; sign 80 65 bad; pod 122 52 16; card 136 20 shield
  rbac: |
    line 40 36 120 36; card 28 36 id-card; card 80 36 link; card 132 36 scroll-text
    sign 58 76 ok; sign 80 76 ok; sign 102 76 bad
  admission: |
    box 70 12 82 76 dashed; pod 18 50 12 starting; arrow 33 50 50 50; card 70 50 shield-ban bad
    pod 104 38; pod 132 38; gauge 94 66 48 1 wait
  autoscaling: |
    arrow 14 46 52 40 84 26 142 12 wait; card 26 74 gauge
    pod 62 74; pod 88 74; pod 114 74 starting; pod 140 74 starting
  packaging: |
    arrow 50 44 82 28; arrow 50 56 82 72; card 30 50 package
    box 86 10 66 36 dashed; box 86 54 66 36 dashed; pod 119 28 teal; pod 106 72; pod 132 72
  custom-resources: |
    arrow 44 50 60 50; arrow 98 50 116 34; arrow 98 50 116 66; card 26 50 shapes purple
    card 80 50 refresh-cw; pod 133 28 14 purple; pod 133 72 14 purple
  control-plane: |
    node 8 12 144 76 frame; icon 138 24 15 ship-wheel
    pod 30 58 16 gray; pod 63 58 16 gray; pod 97 58 16 gray; pod 130 58 16 gray
    icon 30 58 17 database inverse; icon 63 58 17 arrow-left-right inverse
    icon 97 58 17 refresh-cw inverse; icon 130 58 17 crosshair inverse
  nodes: |
    node 6 18 46 64 wait; node 57 18 46 64; node 108 18 46 64; icon 29 56 22 ban wait
    pod 80 44 10; pod 80 67 10 teal; pod 131 44 10; pod 131 67 10 starting
  etcd: |
    line 56 24 26 74 86 74 56 24; member 56 24 15 leader; member 26 74; member 86 74
    arrow 90 42 112 42; card 133 42 database

demo:
  crash: |
    pod 38 54 22 failed; pod 122 54 22; arrow 64 54 96 54; icon 80 32 20 heart-pulse
  rollout: |
    line 80 34 80 46; line 22 60 22 46 132 46 132 58; line 52 46 52 60; line 82 46 82 60
    card 80 21 layers blue; pod 22 72 13; pod 52 72 13; pod 82 72 13; pod 132 72 15 teal failed
  packet: |
    node 6 14 92 72; node 106 14 48 72; flow 30 56 128 56; pod 26 56 12 teal
    card 70 56 split blue; pod 131 56 13
  config-change: |
    arrow 46 44 76 28 dashed; arrow 46 56 76 72; card 26 50 file-cog; pod 94 26 14 old; pod 94 74 14
    text 132 26 "v1" mute; text 132 74 "v2" blue
  health-checks: |
    flow 44 44 88 26; line 44 56 88 74 dashed; card 28 50 split blue; pod 100 26 15
    pod 100 74 15 starting; icon 134 26 heart-pulse ok; icon 134 74 heart-pulse bad
  moving-data: |
    node 8 10 60 80; node 92 10 60 80; line 122 48 122 60 blue; pod 40 38 12 ended; pod 122 38 12
    icon 40 72 20 folder mute; card 122 71 hard-drive blue; arrow 58 38 104 38 dashed
  apply: |
    arrow 40 24 60 24; line 96 24 120 24; arrow 80 38 80 54; card 24 24 square-terminal
    card 80 24 arrow-left-right; member 132 24 leader; node 44 57 72 37; pod 84 76 12
  canary: |
    flow 80 28 24 66; flow 80 28 60 66; flow 80 28 96 66; flow 80 28 134 66 bad
    card 80 21 split blue; pod 24 76 13; pod 60 76 13; pod 96 76 13; pod 136 76 13 teal failed
  pending: |
    pod 80 20 14 purple starting; arrow 96 22 131 22 131 44
    node 6 48 46 46; node 57 48 46 46; node 108 48 46 46 ok
    gauge 12 76 34 0.9 wait; gauge 63 76 34 0.8 wait; gauge 114 76 34 0.3
  job-retry: |
    card 24 32 list-checks; line 40 32 60 32; pod 74 32 14 failed; arrow 92 32 114 32; pod 132 32 14
    sign 50 74 ok; sign 72 74 ok; sign 94 74 ok; text 126 74 "×2" bad
  tags: |
    arrow 66 34 44 50; arrow 94 34 116 50; box 48 8 64 26; text 80 21 ":v1"
    node 10 54 64 40; node 86 54 64 40; pod 46 75 13; pod 122 75 13 teal
  dns-outage: |
    line 26 56 26 24 58 24 dashed bad; flow 36 72 124 72; box 58 11 52 26 bad; text 84 24 "DNS" bad
    sign 112 13 bad; pod 26 72 13 teal; card 82 72 split blue; pod 136 72 13
  status-codes: |
    flow 40 50 58 50 72 26 98 26 wait; flow 58 50 72 74 98 74 bad; card 26 50 globe
    box 100 12 50 28 wait; text 125 26 "404" wait; box 100 60 50 28 bad; text 125 74 "503" bad
  first-policy: |
    flow 32 26 124 46; flow 32 76 72 68 bad; pod 24 24 13 teal; pod 24 76 13 purple
    sign 78 67 bad; icon 124 50 58 shield; pod 124 49 13
  forbidden: |
    arrow 42 32 108 32; pod 26 32 15 teal; icon 26 32 15 id-card inverse
    card 128 32 arrow-left-right; arrow 128 48 128 72 102 72 bad; box 46 58 52 28 bad
    text 72 72 "403" bad; line 44 72 26 72 26 52 bad
  missing-pods: |
    card 24 50 layers blue; line 40 50 60 50; card 74 50 shield-ban bad; line 92 50 112 50 dashed
    pod 130 22 12 starting; pod 130 50 12 starting; pod 130 78 12 starting
  autoscaling: |
    icon 18 26 users; icon 18 50 users; icon 18 74 users; flow 34 50 62 50 wait
    card 74 50 gauge wait; pod 112 36; pod 112 64; pod 139 36 starting; pod 139 64 starting
  retry-storm: |
    flow 26 50 76 50; flow 82 42 132 28 bad; flow 82 50 132 50 bad; flow 82 58 132 72 bad
    box 118 18 36 64 bad; pod 22 50 14; pod 74 50 14 teal; pod 136 50 13 purple failed
  overlays: |
    arrow 66 32 46 50; arrow 94 32 114 50; card 80 21 file-cog; box 8 54 68 38 dashed
    box 84 54 68 38 dashed; pod 42 73 12 old; pod 104 73 12; text 134 73 "#" blue
  operator: |
    line 42 50 64 50; line 98 50 116 50 dashed; card 26 50 shapes purple; card 80 50 refresh-cw bad
    sign 95 35 bad; pod 134 50 16 purple starting
  bootstrap: |
    node 6 14 148 72; arrow 46 56 60 56; arrow 96 56 108 56; icon 30 56 24 file-pen-line
    card 79 56 heart-pulse; pod 129 56 18 gray; icon 129 56 18 arrow-left-right inverse
  node: |
    node 6 8 46 54; node 57 8 46 54 bad; node 108 8 46 54; flow 80 82 29 82 29 50
    flow 80 82 131 82 131 50; flow 80 76 80 50 bad; pod 29 41; pod 80 41 failed; pod 131 41
    card 80 81 split blue
  node-autoscaling: |
    node 6 18 46 64; node 57 18 46 64; node 108 18 46 64 dashed; pod 29 44 10; pod 29 67 10
    pod 80 44 10; pod 80 67 10; icon 131 44 18 plus ok; pod 131 67 10 starting
  quorum: |
    line 80 24 46 74 114 74 80 24 dashed; member 80 24 15; member 46 74 15 bad; member 114 74 15 bad
    icon 46 74 16 x bad; icon 114 74 16 x bad; text 132 26 "1/3" bad
  election: |
    line 46 74 80 24 114 74 dashed; arrow 64 74 94 74 ok; member 80 24 14 bad; icon 80 24 16 x bad
    member 46 74 14; member 114 74 16 leader
  split-vote: |
    arrow 46 58 66 36 wait; arrow 114 58 94 36 wait; member 80 22 14; text 80 22 "?"
    member 36 72 16 wait; member 124 72 16 wait; text 36 72 "1" wait; text 124 72 "1" wait
  minority-log: |
    member 28 22 12 leader; member 28 56 10; member 28 82 10; line 8 40 152 40 dashed bad
    gauge 52 19 26 1; gauge 82 19 26 1; gauge 112 19 26 1 bad; gauge 52 53 26 1; gauge 82 53 26 1
    gauge 112 53 26 1 teal; gauge 52 79 26 1; gauge 82 79 26 1; gauge 112 79 26 1 teal
  prevote: |
    line 30 40 80 80 130 40; arrow 110 22 52 22; line 50 36 110 36 dashed bad; sign 80 38 bad
    member 30 30 16 leader; member 130 30 15 wait; member 80 80 13
  by-hand: |
    icon 26 24 26 users; arrow 44 24 60 24; pod 78 24 14 starting; text 110 22 "?"
    arrow 68 38 50 52 dashed; arrow 88 38 108 52 dashed; node 8 56 68 38; node 84 56 68 38
    pod 46 76; pod 122 76
