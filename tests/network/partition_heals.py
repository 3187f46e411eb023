"""Both halves of a partitioned network add a course.  Afterwards, all nodes have one chain with both courses."""
from netns.nodes import HostedNode, create_members, wait_for_connections, wait_for_courses
from harness import course, wait_for, wait_for_same_head
from netns.namespaces import Host, Switch, partition

internet = Switch("203.0.113.0/24")
west, east = create_members(Host(internet), Host(internet))
west.start("--alone", mine=True)
east.start("--alone", mine=True, link=west.magnet)
west_reader = HostedNode("west_reader", Host(internet)).start(link=west.magnet)
east_reader = HostedNode("east_reader", Host(internet)).start(link=east.magnet)
wait_for_connections(west, east, west_reader)
wait_for_connections(east, east_reader)

with partition([west.host, west_reader.host], [east.host, east_reader.host]):
    west.cli("submit", "--no-wait", course(1))
    east.cli("submit", "--no-wait", course(2))
    wait_for_courses([west, west_reader], 1)
    wait_for_courses([east, east_reader], 2)
    assert not west.has_course(2) and not east.has_course(1)
    wait_for("the connections between the halves to close", lambda: west.peers() == {west_reader.address})

nodes = [west, west_reader, east, east_reader]
wait_for_courses(nodes, 1, 2)
wait_for_same_head(nodes)
