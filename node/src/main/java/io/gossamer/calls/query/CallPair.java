package io.gossamer.calls.query;

import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.text.Escape;

/** A caller and a callee. Outside the mesh, the node is empty. */
record CallPair(String caller, String callerNode, String callee, String calleeNode) {
    /** Stands for all pairs beyond a limit. */
    static final CallPair OTHER = new CallPair("(other)", "", "(other)", "");

    private static final String OUTSIDE = "outside";

    static CallPair of(CallWindow.Pair pair) {
        return new CallPair(
                nameOf(pair.getCaller()),
                pair.getCaller().getNode(),
                nameOf(pair.getCallee()),
                pair.getCallee().getNode());
    }

    static CallPair of(LocalCallsReply.Pair pair) {
        return new CallPair(pair.getCaller(), pair.getCallerNode(), pair.getCallee(), pair.getCalleeNode());
    }

    private static String nameOf(CallParty party) {
        return party.getName().isEmpty() ? OUTSIDE : Escape.truncate(party.getName(), CallLimits.NAME_LENGTH_MAX);
    }

    /** The name of one host's program, as on the service map. */
    static String placed(String name, String node) {
        return node.isEmpty() ? name : name + " on " + node;
    }

    boolean isOther() {
        return callee.equals(OTHER.callee) && calleeNode.isEmpty();
    }

    boolean leavesMesh() {
        return calleeNode.isEmpty() && !isOther();
    }

    boolean hasCaller(String name) {
        return name.equalsIgnoreCase(caller) || name.equalsIgnoreCase(placed(caller, callerNode));
    }

    boolean hasCallee(String name) {
        return name.equalsIgnoreCase(callee) || name.equalsIgnoreCase(placed(callee, calleeNode));
    }

    CallPair withoutCaller() {
        return new CallPair("", "", callee, calleeNode);
    }

    LocalCallsReply.Pair.Builder toProto() {
        return LocalCallsReply.Pair.newBuilder()
                .setCaller(caller)
                .setCallerNode(callerNode)
                .setCallee(callee)
                .setCalleeNode(calleeNode);
    }
}
