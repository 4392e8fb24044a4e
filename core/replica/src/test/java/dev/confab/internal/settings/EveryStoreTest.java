package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ClassType;
import com.sun.jdi.Method;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.StringReference;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.LaunchingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.event.ModificationWatchpointEvent;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Replica;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Proves that nobody who reads can see half a commit, or an older one than before, for however short: a debugger stops a program
 * at each store of what is read without a lock, and looks at it before others can. Chance, as in {@link PublicationStressTest},
 * would have to hit one store in a million.
 */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("slow")
final class EveryStoreTest {

    /** A watchpoint misses a compare-and-set, so for the view it names the method that makes one. */
    private static final Map<String, String> FIELDS = Map.of(
            Replica.class.getName(), "state",
            LayeredView.class.getName(), "replace",
            Setting.class.getName(), "current");

    private final OutcomeTable table = new OutcomeTable(FIELDS.entrySet().stream()
            .map(field -> outcome(field.getKey(), field.getValue(), StoredByScript.NEWER))
            .toArray(String[]::new));

    @Test
    void shouldStoreWholeRevisionsOnlyAndNeverGoBack() throws Exception {
        // given
        VirtualMachine program = start(StoredByScript.class);
        FIELDS.keySet().forEach(type -> watchWhenLoaded(program, type));
        // when
        boolean isOver = false;
        while (!isOver) {
            EventSet events = program.eventQueue().remove();
            for (Event event : events) {
                isOver |= event instanceof VMDisconnectEvent;
                on(event);
            }
            if (!isOver) {
                events.resume();
            }
        }
        // then
        assertThat(program.process().waitFor())
                .as(() -> new String(errors(program), StandardCharsets.UTF_8))
                .isZero();
        table.requireAcceptable();
    }

    private static VirtualMachine start(Class<?> main) throws Exception {
        LaunchingConnector launcher = Bootstrap.virtualMachineManager().defaultConnector();
        Map<String, Connector.Argument> arguments = launcher.defaultArguments();
        arguments.get("main").setValue(main.getName());
        arguments.get("options").setValue("-cp \"" + System.getProperty("java.class.path") + "\"");
        return launcher.launch(arguments);
    }

    private static byte[] errors(VirtualMachine program) {
        try {
            return program.process().getErrorStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void watchWhenLoaded(VirtualMachine program, String type) {
        ClassPrepareRequest request = program.eventRequestManager().createClassPrepareRequest();
        request.addClassFilter(type);
        request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
        request.enable();
    }

    private void on(Event event) throws Exception {
        if (event instanceof ClassPrepareEvent prepared) {
            ReferenceType type = prepared.referenceType();
            String name = FIELDS.get(type.name());
            EventRequestManager requests = event.virtualMachine().eventRequestManager();
            EventRequest watch = type.fieldByName(name) == null
                    ? requests.createBreakpointRequest(
                            type.methodsByName(name).get(0).location())
                    : requests.createModificationWatchpointRequest(type.fieldByName(name));
            watch.setSuspendPolicy(EventRequest.SUSPEND_ALL);
            watch.enable();
        } else if (event instanceof ModificationWatchpointEvent store) {
            count(store, store.object(), store.valueToBe());
        } else if (event instanceof BreakpointEvent call) {
            StackFrame frame = call.thread().frame(0);
            count(call, frame.thisObject(), frame.getArgumentValues().get(1));
        }
    }

    private void count(LocatableEvent store, ObjectReference owner, Value stored) throws Exception {
        ClassType script = (ClassType) store.virtualMachine()
                .classesByName(StoredByScript.class.getName())
                .get(0);
        Method asked = script.methodsByName(StoredByScript.METHOD).get(0);
        StringReference verdict = (StringReference)
                script.invokeMethod(store.thread(), asked, List.of(owner, stored), ClassType.INVOKE_SINGLE_THREADED);
        String type = owner.referenceType().name();
        table.count(outcome(type, FIELDS.get(type), verdict.value()));
    }

    private static String outcome(String type, String field, String verdict) {
        return type + "." + field + " " + verdict;
    }
}
