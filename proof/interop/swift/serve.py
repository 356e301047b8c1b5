"""Runs OpenStack Swift in one process on loopback, with one replica and no login: serve.py FOLDER PORT"""

import array
import os
import sys

import eventlet.wsgi
from swift.common import utils

utils.monkey_patch()
utils.HASH_PATH_SUFFIX = b"tests"  # otherwise read from /etc/swift

from swift.account.server import AccountController
from swift.common.middleware import dlo, gatekeeper, listing_formats, slo
from swift.common.ring import RingData
from swift.common.wsgi import SwiftHttpProtocol
from swift.container.server import ContainerController
from swift.obj.server import ObjectController
from swift.proxy.server import Application

folder, port = sys.argv[1], int(sys.argv[2])
os.makedirs(os.path.join(folder, "disk"))
settings = {
    "swift_dir": folder,
    "devices": folder,
    "mount_check": "false",
    "fallocate_reserve": "0",
    "account_autocreate": "true",
    "rate_limit_segments_per_sec": "0",  # tiny segments are otherwise served one a second
    "log_requests": "false",
    "log_level": "CRITICAL",
    # A busy machine must not look like a failed node.
    "conn_timeout": "120",
    "node_timeout": "120",
    "container_update_timeout": "120",
}


def serve(socket: object, application: object) -> None:
    eventlet.wsgi.server(socket, application, protocol=SwiftHttpProtocol, log_output=False)


for kind, server in ("account", AccountController), ("container", ContainerController), ("object", ObjectController):
    socket = eventlet.listen(("127.0.0.1", 0))
    device = {"id": 0, "region": 0, "zone": 0, "device": "disk", "ip": "127.0.0.1", "port": socket.getsockname()[1]}
    RingData([array.array("H", [0] * 4)], [device], 30).save(os.path.join(folder, kind + ".ring.gz"))
    eventlet.spawn(serve, socket, server(settings))

proxy = pipeline = Application(settings)
for middleware in dlo, slo, listing_formats, gatekeeper:
    pipeline._pipeline_final_app = pipeline._pipeline_request_logging_app = proxy
    pipeline = middleware.filter_factory(settings)(pipeline)
serve(eventlet.listen(("127.0.0.1", port)), pipeline)
