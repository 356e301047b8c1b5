"""Enters the names on standard input into a container's listing, far quicker than uploads: plant.py FOLDER CONTAINER"""

import glob
import sys

from swift.common.utils import Timestamp
from swift.container.backend import ContainerBroker

row = {"created_at": Timestamp.now().internal, "size": 1, "content_type": "text/plain", "etag": "", "deleted": 0}
for file in glob.glob(sys.argv[1] + "/disk/containers/**/*.db", recursive=True):
    database = ContainerBroker(file)
    if database.get_info()["container"] == sys.argv[2]:
        database.merge_items([dict(row, name=line.strip()) for line in sys.stdin])
