import java.io.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * Runs operations on Kafka's UnifiedLog, in the directory given as the argument. It reads one operation per line (see
 * ../op.go) and prints its result and the state of the log. An empty line ends a sequence and deletes the log.
 */
public class Harness {
    private static final short TRANSACTION_VERSION = 2;
    private static final int MAX_BATCH_BYTES = 1024;
    private static final int NEVER = Integer.MAX_VALUE;
    // Every batch has an entry in the offset index, as the model assumes.
    private static final LogConfig CONFIG =
        new LogConfig(Map.of("segment.index.bytes", "1024", "index.interval.bytes", "0", "retention.ms", "-1"));

    private final BrokerTopicStats stats = new BrokerTopicStats();
    private final LogDirFailureChannel failures = new LogDirFailureChannel(1);
    private final long now = System.currentTimeMillis();
    private final File dir;
    private final List<String[]> staged = new ArrayList<>();
    private UnifiedLog log; // null after Kafka has failed to load it

    private Harness(File dir) throws IOException {
        this.dir = dir;
        reset();
    }

    public static void main(String[] args) throws IOException {
        var harness = new Harness(new File(args[0], "t-0"));
        var in = new BufferedReader(new InputStreamReader(System.in));
        var answers = new StringBuilder();
        for (String line; (line = in.readLine()) != null; ) {
            if (line.isEmpty()) {
                System.out.print(answers);
                answers.setLength(0);
                harness.reset();
            } else {
                answers.append(harness.answer(line.split(" "))).append('\n');
            }
        }
    }

    private void reset() throws IOException {
        close();
        staged.clear();
        Utils.delete(dir);
        open(0, 0, true);
    }

    private void open(long start, long recoveryPoint, boolean clean) throws IOException {
        log = UnifiedLog.create(dir, CONFIG, start, recoveryPoint, new InlineScheduler(), stats, Time.SYSTEM, NEVER,
            new ProducerStateManagerConfig(NEVER, false), NEVER, failures, clean, Optional.empty());
    }

    private void close() {
        if (log != null) log.close();
        log = null;
    }

    private String answer(String[] op) throws IOException {
        if (log == null) return "offline";
        switch (op[0]) {
            case "produce": return produce(op) + state();
            case "replicate": return replicate(op) + state();
            case "fetch": return fetch(Long.parseLong(op[1]), Integer.parseInt(op[2])) + state();
            case "stage": staged.add(op); return "ok" + state();
        }
        try {
            apply(op[0], numbers(op, 1));
            return "ok" + state();
        } catch (ApiException e) {
            close();
            return "offline " + Errors.forException(e);
        }
    }

    private static int[] numbers(String[] op, int from) {
        return Arrays.stream(op, from, op.length).mapToInt(Integer::parseInt).toArray();
    }

    private void apply(String verb, int[] args) throws IOException {
        switch (verb) {
            case "elect" -> log.assignEpochStartOffset(args[0], log.logEndOffset());
            case "high-watermark" -> log.updateHighWatermark(args[0]);
            case "delete-records" -> log.maybeIncrementLogStartOffset(
                Math.min(args[0], log.highWatermark()), LogStartOffsetIncrementReason.ClientRecordDeletion);
            case "truncate" -> log.truncateTo(args[0]);
            case "start-at" -> log.truncateFullyAndStartAt(args[0], Optional.empty());
            case "roll" -> {
                if (log.logEndOffset() > log.activeSegment().baseOffset()) log.roll();
            }
            case "restart" -> reopen(true, args[0], 0, 0);
            case "crash" -> reopen(false, args[0], 0, 0);
            case "power-loss" -> reopen(false, args[0], args[1], args[2]);
            default -> throw new IllegalArgumentException("unknown operation " + verb);
        }
        log.deleteOldSegments();
    }

    private void reopen(boolean clean, long highWatermark, int lostBatches, int lostEpochs) throws IOException {
        long start = log.logStartOffset(), recoveryPoint = log.activeSegment().baseOffset();
        var segment = log.activeSegment().log();
        var sizes = new ArrayList<Integer>();
        for (var batch : segment.batches()) {
            if (batch.lastOffset() >= start) sizes.add(batch.position());
        }
        sizes.add(segment.sizeInBytes());
        log.prepareActiveSegmentForClose();
        close(); // Writes a snapshot, which recovery after an unclean shutdown deletes.

        try (var file = FileChannel.open(segment.file().toPath(), StandardOpenOption.WRITE)) {
            file.truncate(sizes.get(Math.max(0, sizes.size() - 1 - lostBatches)));
        }
        if (lostEpochs > 0) {
            var checkpoint = new LeaderEpochCheckpointFile(LeaderEpochCheckpointFile.newFile(dir), failures);
            var entries = checkpoint.read();
            checkpoint.write(entries.subList(0, Math.max(0, entries.size() - lostEpochs)));
        }
        open(start, recoveryPoint, clean);
        log.updateHighWatermark(highWatermark);
    }

    private MemoryRecords batch(String[] op, long base) {
        String kind = op[1];
        int[] args = numbers(op, 2);
        int leaderEpoch = args[0], producer = args[2], sequence = args[4];
        short producerEpoch = (short) args[3];
        if (isMarker(kind)) {
            var type = kind.equals("commit") ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
            return MemoryRecords.withEndTransactionMarker(
                base, now, leaderEpoch, producer, producerEpoch, new EndTransactionMarker(type, sequence));
        }
        var records = new SimpleRecord[args[1]];
        Arrays.fill(records, new SimpleRecord(now, new byte[1]));
        return kind.equals("data")
            ? MemoryRecords.withIdempotentRecords(base, Compression.NONE, producer, producerEpoch, sequence, leaderEpoch, records)
            : MemoryRecords.withTransactionalRecords(base, Compression.NONE, producer, producerEpoch, sequence, leaderEpoch, records);
    }

    private static boolean isMarker(String kind) {
        return kind.equals("commit") || kind.equals("abort");
    }

    private String produce(String[] op) {
        int[] args = numbers(op, 2);
        int leaderEpoch = args[0], producer = args[2], sequence = args[4];
        try {
            if (op[1].equals("verified")) {
                log.producerStateManager().maybeCreateVerificationStateEntry(producer, sequence, (short) args[3], true);
            }
            return "at " + log.appendAsLeader(batch(op, 0), leaderEpoch, isMarker(op[1]) ? AppendOrigin.COORDINATOR : AppendOrigin.CLIENT,
                RequestLocal.noCaching(), VerificationGuard.SENTINEL, TRANSACTION_VERSION).firstOffset();
        } catch (ApiException e) {
            return Errors.forException(e).name();
        } finally {
            log.producerStateManager().clearVerificationStateEntry(producer);
        }
    }

    /** Appends the staged batches and that of last in one call, as a follower appends a fetch response. */
    private String replicate(String[] last) {
        staged.add(last);
        var bytes = ByteBuffer.allocate(MAX_BATCH_BYTES * staged.size());
        long end = log.logEndOffset();
        for (var op : staged) {
            var batch = batch(op, end + numbers(op, 2)[5]);
            end = batch.batches().iterator().next().nextOffset();
            bytes.put(batch.buffer());
        }
        staged.clear();
        try {
            return "at " + log.appendAsFollower(MemoryRecords.readableRecords(bytes.flip()), Integer.MAX_VALUE).firstOffset();
        } catch (ApiException e) {
            return Errors.forException(e).name();
        }
    }

    /** Reads as a read_committed consumer whose max.partition.fetch.bytes is the size of the next batches. */
    private String fetch(long from, int limit) throws IOException {
        if (!isBatchBoundary(log.highWatermark())) return "skipped";
        log.updateHighWatermark(log.highWatermark());
        try {
            int bytes = 0, count = 0;
            for (var batch : log.read(from, Integer.MAX_VALUE, FetchIsolation.TXN_COMMITTED, false).records.batches()) {
                if (count++ < limit) bytes += batch.sizeInBytes();
            }
            if (bytes == 0) return "nothing";
            var read = log.read(from, bytes, FetchIsolation.TXN_COMMITTED, false);
            long first = read.records.batches().iterator().next().baseOffset(), last = first;
            for (var batch : read.records.batches()) last = batch.lastOffset();
            var answer = new StringBuilder("read " + first + "-" + last + " aborted");
            for (var t : read.abortedTransactions.orElseThrow()) {
                if (t.firstOffset() <= last) answer.append(" " + t.producerId() + ":" + t.firstOffset()); // a consumer ignores the others
            }
            return answer.toString();
        } catch (ApiException e) {
            return Errors.forException(e).name();
        }
    }

    private boolean isBatchBoundary(long offset) {
        for (var segment : log.logSegments()) {
            for (var batch : segment.log().batches()) {
                if (batch.baseOffset() == offset) return true;
            }
        }
        return offset == log.logEndOffset();
    }

    /** Has the format of modelLog.state in ../model.go. */
    private String state() {
        var s = new StringBuilder("; start " + log.logStartOffset() + " lso " + log.lastStableOffset()
            + " hw " + log.highWatermark() + " end " + log.logEndOffset() + "; epochs");
        log.leaderEpochCache().epochEntries().forEach(e -> s.append(" " + e.epoch() + ":" + e.startOffset()));
        s.append("; ends");
        for (int epoch = 0; epoch <= log.latestEpoch().orElse(-1) + 1; epoch++) {
            s.append(log.endOffsetForEpoch(epoch).map(e -> " " + e.epoch() + ":" + e.offset()).orElse(" -"));
        }
        s.append("; producers");
        log.activeProducers().stream().sorted(Comparator.comparingLong(p -> p.producerId())).forEach(p ->
            s.append(" " + p.producerId() + ":" + p.producerEpoch() + ":" + p.lastSequence() + ":" + p.currentTxnStartOffset()));
        s.append("; aborted");
        log.collectAbortedTransactions(log.logStartOffset(), Long.MAX_VALUE).forEach(t ->
            s.append(" " + t.producerId() + ":" + t.firstOffset() + "-" + t.lastOffset()
                + (t.lastStableOffset() > t.lastOffset() + 1 ? ">" + t.lastStableOffset() : "")));
        return s.toString();
    }

    /** Runs one-off tasks (flushes and deletions) at once and periodic ones never, which makes runs repeatable. */
    private static class InlineScheduler implements Scheduler {
        private static final ScheduledFuture<?> DONE;

        static {
            var executor = Executors.newSingleThreadScheduledExecutor();
            DONE = executor.schedule(() -> { }, 0, TimeUnit.SECONDS);
            executor.shutdown();
        }

        @Override public void startup() { }
        @Override public void shutdown() { }
        @Override public void resizeThreadPool(int size) { }

        @Override
        public ScheduledFuture<?> schedule(String name, Runnable task, long delayMs, long periodMs) {
            if (periodMs < 0) task.run();
            return DONE;
        }
    }
}
