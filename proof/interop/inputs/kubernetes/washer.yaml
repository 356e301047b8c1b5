apiVersion: shop.example/v1
kind: Widget
metadata: {name: washer}
spec: {size: 7%, weight: 1.5, count: -300, "on": false, ratio: 0.1, serial: 9007199254740993, tags: [ä, <b>, {}, []]}
