cleanup
cluster A 9410 1
cluster B 9420 1
for topic in public secret; do
  create_topic $A $topic
  write $A $topic r1
done
echo Result:
answer B 'an invalid value' create_mirror $B invalid $A 'topics.include=('
answer B 'an unknown name' create_mirror $B m $A mirror.topics.include=public
await_offset $B public 0 1
sleep 5
echo "mirrors on B: $(mirrors $B --list | awk 'NR > 1 {print $1}' | xargs)"
records B secret
