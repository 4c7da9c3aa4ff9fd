import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Connects MirrorLeader to mirrorsim: version 1 of the protocol in docs/leader-protocol.md, on stdin and stdout.
 * The values below are those of the Go package model/leader, whose comments say what each field means.
 */
public final class Main {
    private static final int PROTOCOL = 1, SLOTS = 64;

    private static final OutputStream STDOUT = new FileOutputStream(FileDescriptor.out);

    private Main() { }

    public static void main(String[] args) throws IOException {
        JsonReader stdin = new JsonReader(new FileInputStream(FileDescriptor.in));
        Json hello = stdin.next();
        if (hello == null || hello.number("protocol") != PROTOCOL) {
            exit("expected {\"protocol\":1}; start this program with mirrorsim's --leader flag");
        }
        answer(new Json().put("protocol", PROTOCOL));

        MirrorLeader[] slots = new MirrorLeader[SLOTS];
        for (Json request = stdin.next(); request != null; request = stdin.next()) {
            int slot = request.integer("slot");
            Input in = Input.from(request.object("input"));
            if (in.kind() == Kind.ELECTED) {
                if (!in.config().revision().equals("hardened")) {
                    exit("this leader implements only hardened, not " + in.config().revision() + "; use --protocol hardened");
                }
                slots[slot] = new MirrorLeader(in.config());
            }
            answer(slots[slot].step(in).toJson().put("seq", request.number("seq")));
        }
    }

    /** Writes one line with one system call. */
    private static void answer(Json line) throws IOException {
        STDOUT.write(line.writeTo(new StringBuilder(256)).append('\n').toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void exit(String message) {
        System.err.println(message);
        System.exit(2);
    }
}

// Inputs

enum Kind {
    ELECTED, CHANGED, READ_STATE, WRITE_STATE, WRITE_LME, LOOK_UP_OWN, LOOK_UP, FIND_SOURCE, FETCH, REFILL, APPEND, APPEND_MARKERS,
    TRUNCATE, BUMP, LOWER_OFFSETS, AWAIT, SLEEP, RESTART, MOVE_START, STOP_TOPIC, CANCEL;

    private static final Map<String, Kind> BY_JSON = new HashMap<>();

    static {
        for (Kind kind : values()) BY_JSON.put(kind.json, kind);
    }

    final String json = name().toLowerCase(Locale.ROOT).replace('_', '-');

    static Kind from(String json) {
        Kind kind = BY_JSON.get(json);
        if (kind == null) throw new IllegalArgumentException("unknown kind of input: " + json);
        return kind;
    }
}

enum Desired { MIRRORING, PAUSED, STOPPED }

enum State {
    UNKNOWN, PREPARING, EPOCH_FENCING, ULE_RECOVERY, MIRRORING, PAUSING, PAUSED, STOPPING, STOPPED, FAILED;

    static State from(String json) {
        return json.isEmpty() ? UNKNOWN : valueOf(json);
    }

    boolean in(State... states) {
        return Arrays.asList(states).contains(this);
    }
}

/** A condition on the partition's replicas: a field of leader.Replication. */
enum Condition {
    COMMITTED("committed"), MIN_ISR("minIsr"), ISR_FETCHED("isrFetched"), ISR_TRUNCATED("isrTruncated"), ALL_TRUNCATED("allTruncated");

    final String json;

    Condition(String json) {
        this.json = json;
    }

    static Set<Condition> from(Json j) {
        Set<Condition> holding = EnumSet.noneOf(Condition.class);
        for (Condition condition : values()) {
            if (j.flag(condition.json)) holding.add(condition);
        }
        return holding;
    }
}

/** An absent object is null, and an absent string is empty. */
record Input(Kind kind, View view, Config config, StateRecord record, Lme lme, int lmeRun, int sourceEpoch, int sourceNumber,
             Fetched fetched, boolean removed, boolean rejected, String error, String failure) {
    static Input from(Json j) {
        return new Input(Kind.from(j.string("kind")), View.from(j.object("view")), j.optional("config", Config::from),
            j.optional("record", StateRecord::from), j.optional("lme", Lme::from), j.integer("lmeRun"), j.integer("sourceEpoch"),
            j.integer("sourceNumber"), j.optional("fetched", Fetched::from), j.flag("removed"), j.flag("rejected"), j.string("error"),
            j.string("failure"));
    }
}

record View(Desired desired, int leaderEpoch, int recovery, boolean unclean, boolean tiered, Set<Condition> replication, Log log,
            List<Batch> tail, List<OpenTransaction> open) {
    static View from(Json j) {
        return new View(Desired.valueOf(j.string("desired").toUpperCase(Locale.ROOT)), j.integer("leaderEpoch"), j.integer("recovery"),
            j.flag("unclean"), j.flag("tiered"), Condition.from(j.object("replication")), Log.from(j.object("log")),
            j.list("tail", Batch::from), j.list("open", OpenTransaction::from));
    }

    int lastBatchEpoch() {
        return tail.isEmpty() ? Rules.NONE : tail.get(tail.size() - 1).leaderEpoch();
    }
}

record Config(String revision, int clusterNumber, long retryMillis, long retryMaxMillis, long retryAttempts) {
    static Config from(Json j) {
        return new Config(j.string("revision"), j.integer("clusterNumber"), j.number("retryMillis"), j.number("retryMaxMillis"),
            j.number("retryAttempts"));
    }
}

record Log(long start, long end, List<EpochEntry> epochs) {
    static Log from(Json j) {
        return new Log(j.number("logStartOffset"), j.number("logEndOffset"), j.list("epochs", EpochEntry::from));
    }

    /** LeaderEpochFileCache.endOffsetFor. Returns null for no epoch, and for one above every entry. */
    EpochEnd endOffsetFor(int epoch) {
        if (epoch < 0 || epochs.isEmpty() || epoch > epochs.get(epochs.size() - 1).epoch()) return null;
        long endOffset = end;
        for (int i = epochs.size() - 1; i >= 0; i--) {
            if (epochs.get(i).epoch() <= epoch) return new EpochEnd(epochs.get(i).epoch(), endOffset);
            endOffset = epochs.get(i).start();
        }
        return new EpochEnd(epoch, endOffset);
    }
}

record EpochEntry(int epoch, long start) {
    static EpochEntry from(Json j) {
        return new EpochEntry(j.integer("epoch"), j.number("startOffset"));
    }
}

record EpochEnd(int epoch, long end) {
    static EpochEnd from(Json j) {
        return new EpochEnd(j.integer("epoch"), j.number("endOffset"));
    }
}

record Batch(String type, long baseOffset, long lastOffset, int leaderEpoch) {
    static Batch from(Json j) {
        return new Batch(j.string("type"), j.number("baseOffset"), j.number("lastOffset"), j.integer("leaderEpoch"));
    }

    static Json pidResetMarker() {
        return new Json().put("type", "MIRROR_PID_RESET").put("producerId", Rules.NONE).put("producerEpoch", Rules.NONE);
    }

    /** Returns whether this is anything but a marker that a stop could have appended. */
    boolean fromClient() {
        return type.equals("DATA") || type.equals("COMMIT");
    }
}

record OpenTransaction(long producerId, int producerEpoch, int coordinatorEpoch) {
    static OpenTransaction from(Json j) {
        return new OpenTransaction(j.number("producerId"), j.integer("producerEpoch"), j.integer("coordinatorEpoch"));
    }

    /** No coordinator is involved, so neither epoch is raised. */
    Json abortMarker() {
        return new Json().put("type", "ABORT").put("producerId", producerId).put("producerEpoch", producerEpoch)
            .put("coordinatorEpoch", coordinatorEpoch);
    }
}

record Fetched(boolean outOfRange, EpochEnd diverging, long logStart, long logEnd, long createdAt, List<Batch> batches) {
    static Fetched from(Json j) {
        return new Fetched(j.flag("outOfRange"), j.optional("divergingEpoch", EpochEnd::from), j.number("logStartOffset"),
            j.number("logEndOffset"), j.number("createdAt"), j.list("batches", Batch::from));
    }
}

// What __mirror_state stores

/** The last mirrored epoch, and the offset after the last mirrored record. */
record Lme(int epoch, long offset) {
    static final Lme NOTHING = new Lme(Rules.NONE, Rules.NONE);

    static Lme from(Json j) {
        return new Lme(j.integer("epoch"), j.number("offset"));
    }

    Json toJson() {
        return new Json().put("epoch", epoch).put("offset", offset);
    }

    /** Returns the later of the two. The other may be null. */
    Lme max(Lme other) {
        return other != null && (other.epoch > epoch || other.epoch == epoch && other.offset > offset) ? other : this;
    }
}

/** The partition's state: leader.Record. Apart from the log and the LME, it is all that the next leader will know. */
final class StateRecord {
    State state = State.UNKNOWN;
    State previous = State.UNKNOWN; // before the last write, or in FAILED the state that failed; the coordinator sets it
    int leaderEpoch;                // of the writer
    int stateEpoch;                 // counts the writes
    int run;                        // counts the periods of mirroring
    boolean aligned;                // PREPARING has finished in this run
    boolean intact;                 // no leader has begun to truncate the log since the last STOPPED
    int sourceEpoch;                // the source's highest leader epoch so far
    long sourceCreatedAt;           // identifies the incarnation of the source's topic
    String reason = "";             // why the state is FAILED
    int attempts;                   // consecutive failures, or -1 if the reason is not retried
    int recovery;                   // the last RecoverMirrorTopics request that a leader has acted on

    static StateRecord from(Json j) {
        StateRecord r = new StateRecord();
        r.state = State.from(j.string("state"));
        r.previous = State.from(j.string("previous"));
        r.leaderEpoch = j.integer("leaderEpoch");
        r.stateEpoch = j.integer("stateEpoch");
        r.run = j.integer("run");
        r.aligned = j.flag("aligned");
        r.intact = j.flag("intact");
        r.sourceEpoch = j.integer("sourceEpoch");
        r.sourceCreatedAt = j.number("sourceCreatedAt");
        r.reason = j.string("reason");
        r.attempts = j.integer("attempts");
        r.recovery = j.integer("recovery");
        return r;
    }

    Json toJson() {
        return new Json().put("state", state.name()).put("previous", previous.name())
            .put("leaderEpoch", leaderEpoch).put("stateEpoch", stateEpoch)
            .put("run", run).put("aligned", aligned).put("intact", intact)
            .put("sourceEpoch", sourceEpoch).put("sourceCreatedAt", sourceCreatedAt)
            .put("reason", reason).put("attempts", attempts).put("recovery", recovery);
    }

    StateRecord copy() {
        return from(toJson());
    }
}

// Outputs

/** The answer to WriteTxnMarkers from a local transaction coordinator. */
enum MarkerAccess {
    RETRY(""), ACCEPT("accept"), REFUSE("refuse");

    final String json;

    MarkerAccess(String json) {
        this.json = json;
    }
}

record Output(boolean produce, boolean offsetSync, MarkerAccess markers, List<Command> commands) {
    Json toJson() {
        List<Json> list = new ArrayList<>();
        for (Command command : commands) list.add(command.fields());
        Json access = new Json().put("produce", produce).put("offsetSync", offsetSync).put("markers", markers.json);
        return new Json().put("access", access).put("commands", list);
    }
}

record Command(Kind kind, Json fields) {
    static Command of(Kind kind) {
        return new Command(kind, new Json().put("kind", kind.json));
    }

    static Command at(Kind kind, long offset) {
        return of(kind).with("offset", offset);
    }

    Command with(String field, Object value) {
        fields.put(field, value);
        return this;
    }

    Command afterBackOff() {
        return with("backOff", true);
    }
}

// JSON. Use a library instead, such as Jackson.

/** A JSON object. A value is a Json, a List, a String, a Number, a Boolean or null. An absent field reads as its zero value. */
final class Json {
    private final List<Object> entries = new ArrayList<>(24); // keys and values in turn; an object is too small to repay hashing

    Json put(String key, Object value) {
        entries.add(key);
        entries.add(value);
        return this;
    }

    private Object get(String key) {
        for (int i = 0; i < entries.size(); i += 2) {
            if (key.hashCode() == entries.get(i).hashCode() && key.equals(entries.get(i))) return entries.get(i + 1);
        }
        return null;
    }

    long number(String key) {
        return get(key) instanceof Number n ? n.longValue() : 0;
    }

    int integer(String key) {
        return Math.toIntExact(number(key));
    }

    boolean flag(String key) {
        return get(key) instanceof Boolean b && b;
    }

    String string(String key) {
        return get(key) instanceof String s ? s : "";
    }

    Json object(String key) {
        return get(key) instanceof Json j ? j : new Json();
    }

    <T> T optional(String key, Function<Json, T> convert) {
        return get(key) instanceof Json j ? convert.apply(j) : null;
    }

    <T> List<T> list(String key, Function<Json, T> convert) {
        if (!(get(key) instanceof List<?> items)) return List.of();
        List<T> converted = new ArrayList<>(items.size());
        for (Object item : items) converted.add(convert.apply((Json) item));
        return converted;
    }

    /** Appends the object, without its false and empty fields. Its strings are names from the protocol, so none needs an escape. */
    StringBuilder writeTo(StringBuilder out) {
        out.append('{');
        String separator = "";
        for (int i = 0; i < entries.size(); i += 2) {
            Object value = entries.get(i + 1);
            if (value.equals(false) || value.equals("")) continue;
            write(value, out.append(separator).append('"').append(entries.get(i)).append("\":"));
            separator = ",";
        }
        return out.append('}');
    }

    private static void write(Object value, StringBuilder out) {
        if (value instanceof Json object) {
            object.writeTo(out);
        } else if (value instanceof List<?> items) {
            out.append('[');
            for (int i = 0; i < items.size(); i++) write(items.get(i), i == 0 ? out : out.append(','));
            out.append(']');
        } else if (value instanceof String s) {
            out.append('"').append(s).append('"');
        } else {
            out.append(value);
        }
    }
}

/** Reads the host's lines straight from the bytes. It relies on the host for valid JSON without spaces, and has only integers. */
final class JsonReader {
    private final InputStream in;
    private byte[] buffer = new byte[1 << 16];
    private int position, limit;

    private final String[] strings = new String[1024]; // by hash: most strings are the same few keys
    private final byte[][] stringBytes = new byte[strings.length][];

    JsonReader(InputStream in) {
        this.in = in;
    }

    /** Returns the next line's object, or null at the end of the input. */
    Json next() throws IOException {
        if (position == limit) position = limit = 0;
        while (limit == position || buffer[limit - 1] != '\n') {
            if (limit == buffer.length) buffer = Arrays.copyOf(buffer, 2 * limit);
            int count = in.read(buffer, limit, buffer.length - limit);
            if (count < 0) return null;
            limit += count;
        }
        Json object = object();
        expect('\n');
        return object;
    }

    private Object value() {
        return switch (buffer[position]) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            default -> number();
        };
    }

    private Json object() {
        Json object = new Json();
        expect('{');
        while (!accept('}')) {
            String key = string();
            expect(':');
            object.put(key, value());
            accept(',');
        }
        return object;
    }

    private List<Object> array() {
        List<Object> items = new ArrayList<>();
        expect('[');
        while (!accept(']')) {
            items.add(value());
            accept(',');
        }
        return items;
    }

    /** Leaves escapes as they are: only a topic's name can have one, and the leader does not read it. */
    private String string() {
        expect('"');
        int start = position, end = position, hash = 0;
        for (byte b = buffer[end]; b != '"'; b = buffer[end]) {
            hash = 31 * hash + b;
            end += b == '\\' ? 2 : 1;
        }
        position = end + 1;
        int i = hash & strings.length - 1;
        if (strings[i] == null || !Arrays.equals(buffer, start, end, stringBytes[i], 0, stringBytes[i].length)) {
            stringBytes[i] = Arrays.copyOfRange(buffer, start, end);
            strings[i] = new String(stringBytes[i], StandardCharsets.UTF_8).intern();
        }
        return strings[i];
    }

    private Long number() {
        boolean negative = accept('-');
        int start = position;
        long n = 0;
        while (buffer[position] >= '0' && buffer[position] <= '9') n = 10 * n + buffer[position++] - '0';
        if (position == start) throw unexpected("a value");
        return negative ? -n : n;
    }

    private Object literal(String text, Object value) {
        position += text.length();
        return value;
    }

    private boolean accept(char c) {
        if (buffer[position] != c) return false;
        position++;
        return true;
    }

    private void expect(char c) {
        if (!accept(c)) throw unexpected("'" + c + "'");
    }

    private IllegalArgumentException unexpected(String wanted) {
        return new IllegalArgumentException("expected " + wanted + " at byte " + position + " of the input");
    }
}
