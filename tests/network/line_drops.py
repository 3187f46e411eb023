"""A line with delay and loss drops for at least 10 seconds.  Afterwards, the node behind it fetches what it missed."""
import time

from netns.nodes import HostedNode, create_members, wait_for_connections, wait_for_courses
from harness import course, wait_for_same_head
from netns.namespaces import Host, Router, Switch

internet = Switch("203.0.113.0/24")
server = create_members(Host(internet))[0].start("--alone", mine=True)
router = Router(internet, delay=0.04, loss=0.01)
office = HostedNode("office", Host(router.lan)).start(link=server.magnet)
wait_for_connections(office, server)
# The next connection must not count this download as a flood.
assert (office.home / "registration_blocks.txt").stat().st_size > 256 * 1024

router.line.drop()
server.cli("submit", "--no-wait", course(1))
wait_for_courses([server], 1)
time.sleep(10)
assert not office.has_course(1)
router.line.restore()
wait_for_courses([office], 1)
wait_for_same_head([server, office])
