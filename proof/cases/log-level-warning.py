"""The log level WARNING, as people write it for warn, is taken."""

from harness import Member, end

member = Member(1, env={"ETCD_LOG_LEVEL": "WARNING"}).start()
member.expect(member.is_healthy_within(10), "does not start")
end(True, "the level WARNING is taken")
