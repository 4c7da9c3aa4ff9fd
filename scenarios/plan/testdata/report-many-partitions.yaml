# One topic of 120 partitions, each 10 records behind, and no way to east. A cluster has thousands.
# Expected: 10 lost in each, 1,200 in all.
plan: report-many-partitions
clusters: {east: {reachable: false}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0: {east: {replicas: [1, 2], log-start: 0, end: 3100000010}, west: {replicas: [11, 12], log-start: 0, end: 3100000000}, state: MIRRORING, lag: 10}
      1: {east: {replicas: [1, 2], log-start: 0, end: 3100000011}, west: {replicas: [11, 12], log-start: 0, end: 3100000001}, state: MIRRORING, lag: 10}
      2: {east: {replicas: [1, 2], log-start: 0, end: 3100000012}, west: {replicas: [11, 12], log-start: 0, end: 3100000002}, state: MIRRORING, lag: 10}
      3: {east: {replicas: [1, 2], log-start: 0, end: 3100000013}, west: {replicas: [11, 12], log-start: 0, end: 3100000003}, state: MIRRORING, lag: 10}
      4: {east: {replicas: [1, 2], log-start: 0, end: 3100000014}, west: {replicas: [11, 12], log-start: 0, end: 3100000004}, state: MIRRORING, lag: 10}
      5: {east: {replicas: [1, 2], log-start: 0, end: 3100000015}, west: {replicas: [11, 12], log-start: 0, end: 3100000005}, state: MIRRORING, lag: 10}
      6: {east: {replicas: [1, 2], log-start: 0, end: 3100000016}, west: {replicas: [11, 12], log-start: 0, end: 3100000006}, state: MIRRORING, lag: 10}
      7: {east: {replicas: [1, 2], log-start: 0, end: 3100000017}, west: {replicas: [11, 12], log-start: 0, end: 3100000007}, state: MIRRORING, lag: 10}
      8: {east: {replicas: [1, 2], log-start: 0, end: 3100000018}, west: {replicas: [11, 12], log-start: 0, end: 3100000008}, state: MIRRORING, lag: 10}
      9: {east: {replicas: [1, 2], log-start: 0, end: 3100000019}, west: {replicas: [11, 12], log-start: 0, end: 3100000009}, state: MIRRORING, lag: 10}
      10: {east: {replicas: [1, 2], log-start: 0, end: 3100000020}, west: {replicas: [11, 12], log-start: 0, end: 3100000010}, state: MIRRORING, lag: 10}
      11: {east: {replicas: [1, 2], log-start: 0, end: 3100000021}, west: {replicas: [11, 12], log-start: 0, end: 3100000011}, state: MIRRORING, lag: 10}
      12: {east: {replicas: [1, 2], log-start: 0, end: 3100000022}, west: {replicas: [11, 12], log-start: 0, end: 3100000012}, state: MIRRORING, lag: 10}
      13: {east: {replicas: [1, 2], log-start: 0, end: 3100000023}, west: {replicas: [11, 12], log-start: 0, end: 3100000013}, state: MIRRORING, lag: 10}
      14: {east: {replicas: [1, 2], log-start: 0, end: 3100000024}, west: {replicas: [11, 12], log-start: 0, end: 3100000014}, state: MIRRORING, lag: 10}
      15: {east: {replicas: [1, 2], log-start: 0, end: 3100000025}, west: {replicas: [11, 12], log-start: 0, end: 3100000015}, state: MIRRORING, lag: 10}
      16: {east: {replicas: [1, 2], log-start: 0, end: 3100000026}, west: {replicas: [11, 12], log-start: 0, end: 3100000016}, state: MIRRORING, lag: 10}
      17: {east: {replicas: [1, 2], log-start: 0, end: 3100000027}, west: {replicas: [11, 12], log-start: 0, end: 3100000017}, state: MIRRORING, lag: 10}
      18: {east: {replicas: [1, 2], log-start: 0, end: 3100000028}, west: {replicas: [11, 12], log-start: 0, end: 3100000018}, state: MIRRORING, lag: 10}
      19: {east: {replicas: [1, 2], log-start: 0, end: 3100000029}, west: {replicas: [11, 12], log-start: 0, end: 3100000019}, state: MIRRORING, lag: 10}
      20: {east: {replicas: [1, 2], log-start: 0, end: 3100000030}, west: {replicas: [11, 12], log-start: 0, end: 3100000020}, state: MIRRORING, lag: 10}
      21: {east: {replicas: [1, 2], log-start: 0, end: 3100000031}, west: {replicas: [11, 12], log-start: 0, end: 3100000021}, state: MIRRORING, lag: 10}
      22: {east: {replicas: [1, 2], log-start: 0, end: 3100000032}, west: {replicas: [11, 12], log-start: 0, end: 3100000022}, state: MIRRORING, lag: 10}
      23: {east: {replicas: [1, 2], log-start: 0, end: 3100000033}, west: {replicas: [11, 12], log-start: 0, end: 3100000023}, state: MIRRORING, lag: 10}
      24: {east: {replicas: [1, 2], log-start: 0, end: 3100000034}, west: {replicas: [11, 12], log-start: 0, end: 3100000024}, state: MIRRORING, lag: 10}
      25: {east: {replicas: [1, 2], log-start: 0, end: 3100000035}, west: {replicas: [11, 12], log-start: 0, end: 3100000025}, state: MIRRORING, lag: 10}
      26: {east: {replicas: [1, 2], log-start: 0, end: 3100000036}, west: {replicas: [11, 12], log-start: 0, end: 3100000026}, state: MIRRORING, lag: 10}
      27: {east: {replicas: [1, 2], log-start: 0, end: 3100000037}, west: {replicas: [11, 12], log-start: 0, end: 3100000027}, state: MIRRORING, lag: 10}
      28: {east: {replicas: [1, 2], log-start: 0, end: 3100000038}, west: {replicas: [11, 12], log-start: 0, end: 3100000028}, state: MIRRORING, lag: 10}
      29: {east: {replicas: [1, 2], log-start: 0, end: 3100000039}, west: {replicas: [11, 12], log-start: 0, end: 3100000029}, state: MIRRORING, lag: 10}
      30: {east: {replicas: [1, 2], log-start: 0, end: 3100000040}, west: {replicas: [11, 12], log-start: 0, end: 3100000030}, state: MIRRORING, lag: 10}
      31: {east: {replicas: [1, 2], log-start: 0, end: 3100000041}, west: {replicas: [11, 12], log-start: 0, end: 3100000031}, state: MIRRORING, lag: 10}
      32: {east: {replicas: [1, 2], log-start: 0, end: 3100000042}, west: {replicas: [11, 12], log-start: 0, end: 3100000032}, state: MIRRORING, lag: 10}
      33: {east: {replicas: [1, 2], log-start: 0, end: 3100000043}, west: {replicas: [11, 12], log-start: 0, end: 3100000033}, state: MIRRORING, lag: 10}
      34: {east: {replicas: [1, 2], log-start: 0, end: 3100000044}, west: {replicas: [11, 12], log-start: 0, end: 3100000034}, state: MIRRORING, lag: 10}
      35: {east: {replicas: [1, 2], log-start: 0, end: 3100000045}, west: {replicas: [11, 12], log-start: 0, end: 3100000035}, state: MIRRORING, lag: 10}
      36: {east: {replicas: [1, 2], log-start: 0, end: 3100000046}, west: {replicas: [11, 12], log-start: 0, end: 3100000036}, state: MIRRORING, lag: 10}
      37: {east: {replicas: [1, 2], log-start: 0, end: 3100000047}, west: {replicas: [11, 12], log-start: 0, end: 3100000037}, state: MIRRORING, lag: 10}
      38: {east: {replicas: [1, 2], log-start: 0, end: 3100000048}, west: {replicas: [11, 12], log-start: 0, end: 3100000038}, state: MIRRORING, lag: 10}
      39: {east: {replicas: [1, 2], log-start: 0, end: 3100000049}, west: {replicas: [11, 12], log-start: 0, end: 3100000039}, state: MIRRORING, lag: 10}
      40: {east: {replicas: [1, 2], log-start: 0, end: 3100000050}, west: {replicas: [11, 12], log-start: 0, end: 3100000040}, state: MIRRORING, lag: 10}
      41: {east: {replicas: [1, 2], log-start: 0, end: 3100000051}, west: {replicas: [11, 12], log-start: 0, end: 3100000041}, state: MIRRORING, lag: 10}
      42: {east: {replicas: [1, 2], log-start: 0, end: 3100000052}, west: {replicas: [11, 12], log-start: 0, end: 3100000042}, state: MIRRORING, lag: 10}
      43: {east: {replicas: [1, 2], log-start: 0, end: 3100000053}, west: {replicas: [11, 12], log-start: 0, end: 3100000043}, state: MIRRORING, lag: 10}
      44: {east: {replicas: [1, 2], log-start: 0, end: 3100000054}, west: {replicas: [11, 12], log-start: 0, end: 3100000044}, state: MIRRORING, lag: 10}
      45: {east: {replicas: [1, 2], log-start: 0, end: 3100000055}, west: {replicas: [11, 12], log-start: 0, end: 3100000045}, state: MIRRORING, lag: 10}
      46: {east: {replicas: [1, 2], log-start: 0, end: 3100000056}, west: {replicas: [11, 12], log-start: 0, end: 3100000046}, state: MIRRORING, lag: 10}
      47: {east: {replicas: [1, 2], log-start: 0, end: 3100000057}, west: {replicas: [11, 12], log-start: 0, end: 3100000047}, state: MIRRORING, lag: 10}
      48: {east: {replicas: [1, 2], log-start: 0, end: 3100000058}, west: {replicas: [11, 12], log-start: 0, end: 3100000048}, state: MIRRORING, lag: 10}
      49: {east: {replicas: [1, 2], log-start: 0, end: 3100000059}, west: {replicas: [11, 12], log-start: 0, end: 3100000049}, state: MIRRORING, lag: 10}
      50: {east: {replicas: [1, 2], log-start: 0, end: 3100000060}, west: {replicas: [11, 12], log-start: 0, end: 3100000050}, state: MIRRORING, lag: 10}
      51: {east: {replicas: [1, 2], log-start: 0, end: 3100000061}, west: {replicas: [11, 12], log-start: 0, end: 3100000051}, state: MIRRORING, lag: 10}
      52: {east: {replicas: [1, 2], log-start: 0, end: 3100000062}, west: {replicas: [11, 12], log-start: 0, end: 3100000052}, state: MIRRORING, lag: 10}
      53: {east: {replicas: [1, 2], log-start: 0, end: 3100000063}, west: {replicas: [11, 12], log-start: 0, end: 3100000053}, state: MIRRORING, lag: 10}
      54: {east: {replicas: [1, 2], log-start: 0, end: 3100000064}, west: {replicas: [11, 12], log-start: 0, end: 3100000054}, state: MIRRORING, lag: 10}
      55: {east: {replicas: [1, 2], log-start: 0, end: 3100000065}, west: {replicas: [11, 12], log-start: 0, end: 3100000055}, state: MIRRORING, lag: 10}
      56: {east: {replicas: [1, 2], log-start: 0, end: 3100000066}, west: {replicas: [11, 12], log-start: 0, end: 3100000056}, state: MIRRORING, lag: 10}
      57: {east: {replicas: [1, 2], log-start: 0, end: 3100000067}, west: {replicas: [11, 12], log-start: 0, end: 3100000057}, state: MIRRORING, lag: 10}
      58: {east: {replicas: [1, 2], log-start: 0, end: 3100000068}, west: {replicas: [11, 12], log-start: 0, end: 3100000058}, state: MIRRORING, lag: 10}
      59: {east: {replicas: [1, 2], log-start: 0, end: 3100000069}, west: {replicas: [11, 12], log-start: 0, end: 3100000059}, state: MIRRORING, lag: 10}
      60: {east: {replicas: [1, 2], log-start: 0, end: 3100000070}, west: {replicas: [11, 12], log-start: 0, end: 3100000060}, state: MIRRORING, lag: 10}
      61: {east: {replicas: [1, 2], log-start: 0, end: 3100000071}, west: {replicas: [11, 12], log-start: 0, end: 3100000061}, state: MIRRORING, lag: 10}
      62: {east: {replicas: [1, 2], log-start: 0, end: 3100000072}, west: {replicas: [11, 12], log-start: 0, end: 3100000062}, state: MIRRORING, lag: 10}
      63: {east: {replicas: [1, 2], log-start: 0, end: 3100000073}, west: {replicas: [11, 12], log-start: 0, end: 3100000063}, state: MIRRORING, lag: 10}
      64: {east: {replicas: [1, 2], log-start: 0, end: 3100000074}, west: {replicas: [11, 12], log-start: 0, end: 3100000064}, state: MIRRORING, lag: 10}
      65: {east: {replicas: [1, 2], log-start: 0, end: 3100000075}, west: {replicas: [11, 12], log-start: 0, end: 3100000065}, state: MIRRORING, lag: 10}
      66: {east: {replicas: [1, 2], log-start: 0, end: 3100000076}, west: {replicas: [11, 12], log-start: 0, end: 3100000066}, state: MIRRORING, lag: 10}
      67: {east: {replicas: [1, 2], log-start: 0, end: 3100000077}, west: {replicas: [11, 12], log-start: 0, end: 3100000067}, state: MIRRORING, lag: 10}
      68: {east: {replicas: [1, 2], log-start: 0, end: 3100000078}, west: {replicas: [11, 12], log-start: 0, end: 3100000068}, state: MIRRORING, lag: 10}
      69: {east: {replicas: [1, 2], log-start: 0, end: 3100000079}, west: {replicas: [11, 12], log-start: 0, end: 3100000069}, state: MIRRORING, lag: 10}
      70: {east: {replicas: [1, 2], log-start: 0, end: 3100000080}, west: {replicas: [11, 12], log-start: 0, end: 3100000070}, state: MIRRORING, lag: 10}
      71: {east: {replicas: [1, 2], log-start: 0, end: 3100000081}, west: {replicas: [11, 12], log-start: 0, end: 3100000071}, state: MIRRORING, lag: 10}
      72: {east: {replicas: [1, 2], log-start: 0, end: 3100000082}, west: {replicas: [11, 12], log-start: 0, end: 3100000072}, state: MIRRORING, lag: 10}
      73: {east: {replicas: [1, 2], log-start: 0, end: 3100000083}, west: {replicas: [11, 12], log-start: 0, end: 3100000073}, state: MIRRORING, lag: 10}
      74: {east: {replicas: [1, 2], log-start: 0, end: 3100000084}, west: {replicas: [11, 12], log-start: 0, end: 3100000074}, state: MIRRORING, lag: 10}
      75: {east: {replicas: [1, 2], log-start: 0, end: 3100000085}, west: {replicas: [11, 12], log-start: 0, end: 3100000075}, state: MIRRORING, lag: 10}
      76: {east: {replicas: [1, 2], log-start: 0, end: 3100000086}, west: {replicas: [11, 12], log-start: 0, end: 3100000076}, state: MIRRORING, lag: 10}
      77: {east: {replicas: [1, 2], log-start: 0, end: 3100000087}, west: {replicas: [11, 12], log-start: 0, end: 3100000077}, state: MIRRORING, lag: 10}
      78: {east: {replicas: [1, 2], log-start: 0, end: 3100000088}, west: {replicas: [11, 12], log-start: 0, end: 3100000078}, state: MIRRORING, lag: 10}
      79: {east: {replicas: [1, 2], log-start: 0, end: 3100000089}, west: {replicas: [11, 12], log-start: 0, end: 3100000079}, state: MIRRORING, lag: 10}
      80: {east: {replicas: [1, 2], log-start: 0, end: 3100000090}, west: {replicas: [11, 12], log-start: 0, end: 3100000080}, state: MIRRORING, lag: 10}
      81: {east: {replicas: [1, 2], log-start: 0, end: 3100000091}, west: {replicas: [11, 12], log-start: 0, end: 3100000081}, state: MIRRORING, lag: 10}
      82: {east: {replicas: [1, 2], log-start: 0, end: 3100000092}, west: {replicas: [11, 12], log-start: 0, end: 3100000082}, state: MIRRORING, lag: 10}
      83: {east: {replicas: [1, 2], log-start: 0, end: 3100000093}, west: {replicas: [11, 12], log-start: 0, end: 3100000083}, state: MIRRORING, lag: 10}
      84: {east: {replicas: [1, 2], log-start: 0, end: 3100000094}, west: {replicas: [11, 12], log-start: 0, end: 3100000084}, state: MIRRORING, lag: 10}
      85: {east: {replicas: [1, 2], log-start: 0, end: 3100000095}, west: {replicas: [11, 12], log-start: 0, end: 3100000085}, state: MIRRORING, lag: 10}
      86: {east: {replicas: [1, 2], log-start: 0, end: 3100000096}, west: {replicas: [11, 12], log-start: 0, end: 3100000086}, state: MIRRORING, lag: 10}
      87: {east: {replicas: [1, 2], log-start: 0, end: 3100000097}, west: {replicas: [11, 12], log-start: 0, end: 3100000087}, state: MIRRORING, lag: 10}
      88: {east: {replicas: [1, 2], log-start: 0, end: 3100000098}, west: {replicas: [11, 12], log-start: 0, end: 3100000088}, state: MIRRORING, lag: 10}
      89: {east: {replicas: [1, 2], log-start: 0, end: 3100000099}, west: {replicas: [11, 12], log-start: 0, end: 3100000089}, state: MIRRORING, lag: 10}
      90: {east: {replicas: [1, 2], log-start: 0, end: 3100000100}, west: {replicas: [11, 12], log-start: 0, end: 3100000090}, state: MIRRORING, lag: 10}
      91: {east: {replicas: [1, 2], log-start: 0, end: 3100000101}, west: {replicas: [11, 12], log-start: 0, end: 3100000091}, state: MIRRORING, lag: 10}
      92: {east: {replicas: [1, 2], log-start: 0, end: 3100000102}, west: {replicas: [11, 12], log-start: 0, end: 3100000092}, state: MIRRORING, lag: 10}
      93: {east: {replicas: [1, 2], log-start: 0, end: 3100000103}, west: {replicas: [11, 12], log-start: 0, end: 3100000093}, state: MIRRORING, lag: 10}
      94: {east: {replicas: [1, 2], log-start: 0, end: 3100000104}, west: {replicas: [11, 12], log-start: 0, end: 3100000094}, state: MIRRORING, lag: 10}
      95: {east: {replicas: [1, 2], log-start: 0, end: 3100000105}, west: {replicas: [11, 12], log-start: 0, end: 3100000095}, state: MIRRORING, lag: 10}
      96: {east: {replicas: [1, 2], log-start: 0, end: 3100000106}, west: {replicas: [11, 12], log-start: 0, end: 3100000096}, state: MIRRORING, lag: 10}
      97: {east: {replicas: [1, 2], log-start: 0, end: 3100000107}, west: {replicas: [11, 12], log-start: 0, end: 3100000097}, state: MIRRORING, lag: 10}
      98: {east: {replicas: [1, 2], log-start: 0, end: 3100000108}, west: {replicas: [11, 12], log-start: 0, end: 3100000098}, state: MIRRORING, lag: 10}
      99: {east: {replicas: [1, 2], log-start: 0, end: 3100000109}, west: {replicas: [11, 12], log-start: 0, end: 3100000099}, state: MIRRORING, lag: 10}
      100: {east: {replicas: [1, 2], log-start: 0, end: 3100000110}, west: {replicas: [11, 12], log-start: 0, end: 3100000100}, state: MIRRORING, lag: 10}
      101: {east: {replicas: [1, 2], log-start: 0, end: 3100000111}, west: {replicas: [11, 12], log-start: 0, end: 3100000101}, state: MIRRORING, lag: 10}
      102: {east: {replicas: [1, 2], log-start: 0, end: 3100000112}, west: {replicas: [11, 12], log-start: 0, end: 3100000102}, state: MIRRORING, lag: 10}
      103: {east: {replicas: [1, 2], log-start: 0, end: 3100000113}, west: {replicas: [11, 12], log-start: 0, end: 3100000103}, state: MIRRORING, lag: 10}
      104: {east: {replicas: [1, 2], log-start: 0, end: 3100000114}, west: {replicas: [11, 12], log-start: 0, end: 3100000104}, state: MIRRORING, lag: 10}
      105: {east: {replicas: [1, 2], log-start: 0, end: 3100000115}, west: {replicas: [11, 12], log-start: 0, end: 3100000105}, state: MIRRORING, lag: 10}
      106: {east: {replicas: [1, 2], log-start: 0, end: 3100000116}, west: {replicas: [11, 12], log-start: 0, end: 3100000106}, state: MIRRORING, lag: 10}
      107: {east: {replicas: [1, 2], log-start: 0, end: 3100000117}, west: {replicas: [11, 12], log-start: 0, end: 3100000107}, state: MIRRORING, lag: 10}
      108: {east: {replicas: [1, 2], log-start: 0, end: 3100000118}, west: {replicas: [11, 12], log-start: 0, end: 3100000108}, state: MIRRORING, lag: 10}
      109: {east: {replicas: [1, 2], log-start: 0, end: 3100000119}, west: {replicas: [11, 12], log-start: 0, end: 3100000109}, state: MIRRORING, lag: 10}
      110: {east: {replicas: [1, 2], log-start: 0, end: 3100000120}, west: {replicas: [11, 12], log-start: 0, end: 3100000110}, state: MIRRORING, lag: 10}
      111: {east: {replicas: [1, 2], log-start: 0, end: 3100000121}, west: {replicas: [11, 12], log-start: 0, end: 3100000111}, state: MIRRORING, lag: 10}
      112: {east: {replicas: [1, 2], log-start: 0, end: 3100000122}, west: {replicas: [11, 12], log-start: 0, end: 3100000112}, state: MIRRORING, lag: 10}
      113: {east: {replicas: [1, 2], log-start: 0, end: 3100000123}, west: {replicas: [11, 12], log-start: 0, end: 3100000113}, state: MIRRORING, lag: 10}
      114: {east: {replicas: [1, 2], log-start: 0, end: 3100000124}, west: {replicas: [11, 12], log-start: 0, end: 3100000114}, state: MIRRORING, lag: 10}
      115: {east: {replicas: [1, 2], log-start: 0, end: 3100000125}, west: {replicas: [11, 12], log-start: 0, end: 3100000115}, state: MIRRORING, lag: 10}
      116: {east: {replicas: [1, 2], log-start: 0, end: 3100000126}, west: {replicas: [11, 12], log-start: 0, end: 3100000116}, state: MIRRORING, lag: 10}
      117: {east: {replicas: [1, 2], log-start: 0, end: 3100000127}, west: {replicas: [11, 12], log-start: 0, end: 3100000117}, state: MIRRORING, lag: 10}
      118: {east: {replicas: [1, 2], log-start: 0, end: 3100000128}, west: {replicas: [11, 12], log-start: 0, end: 3100000118}, state: MIRRORING, lag: 10}
      119: {east: {replicas: [1, 2], log-start: 0, end: 3100000129}, west: {replicas: [11, 12], log-start: 0, end: 3100000119}, state: MIRRORING, lag: 10}
producers: {}
ask: [Q1]
steps:
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
