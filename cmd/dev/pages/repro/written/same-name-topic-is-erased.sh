cleanup
cluster A 9410 1
cluster B 9420 1
create_topic $A t
write $A t a1 a2
# B has a topic t of its own, with another topic id. A has no topic named control.
for topic in t control; do
  create_topic $B $topic
  write $B $topic b1 b2 b3
done
create_mirror $B m $A
sleep 20
echo Result:
states B
records B t
records B control
answer B write write $B t b4
