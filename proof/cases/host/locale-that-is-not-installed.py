"""ssh passes the caller's LANG on, and servers and images often lack that locale. A member still takes any path."""

# @Covers(seconds = 6, paths = {"bin/.jdk", "bin/.host"})

from harness import Member, end

member = Member(1, name="données", before=["env", "-u", "LC_ALL", "-u", "LC_CTYPE", "LANG=xx_XX.UTF-8"]).start()
member.expect(member.is_healthy_within(80) and (member.data / "member").is_dir(), "does not serve from its directory")
end(True, "it serves")
