package io.gokafka.simulation.loader;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.Set;

/** Redirects calls and method references to their stand-ins. A call that would escape from the simulation fails the run. */
final class CallRewriter implements CodeTransform {
    private static final ClassDesc CHANCE = ClassDesc.of(StandIns.RUNTIME + "Chance");
    private static final ClassDesc EVENT_LOOP = ClassDesc.of(StandIns.RUNTIME + "EventLoop");
    private static final Set<String> WITH_RANDOM_ORDER = Set.of("java/util/Set", "java/util/Map");

    private final StandIns standIns;

    CallRewriter(StandIns standIns) {
        this.standIns = standIns;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case InvokeInstruction call -> rewrite(code, call);
            case InvokeDynamicInstruction call -> rewrite(code, call);
            default -> code.with(element);
        }
    }

    private void rewrite(CodeBuilder code, InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String method = call.name().stringValue();
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        MethodTypeDesc type = isStatic
                ? call.typeSymbol()
                : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
        Optional<ClassDesc> standIn = standIns.find(owner, method, type);
        if (standIn.isPresent()) {
            code.invokestatic(standIn.get(), method, type);
            return;
        }
        if (StandIns.escapes(owner, method, call.typeSymbol())) {
            code.ldc(owner + '.' + method).invokestatic(EVENT_LOOP, "escaped", MethodTypeDesc.of(CD_void, CD_String));
        }
        code.with(call);
        if (isStatic && method.startsWith("of") && WITH_RANDOM_ORDER.contains(owner)) {
            code.invokestatic(CHANCE, "ordered", MethodTypeDesc.of(type.returnType(), type.returnType()));
        } else if (owner.equals("java/lang/Enum") && method.equals(ConstantDescs.INIT_NAME)) {
            code.aload(0).invokestatic(CHANCE, "fixHashCode", MethodTypeDesc.of(CD_void, ConstantDescs.CD_Enum));
        }
    }

    private void rewrite(CodeBuilder code, InvokeDynamicInstruction call) {
        ConstantDesc[] arguments =
                call.bootstrapArgs().stream().map(this::redirected).toArray(ConstantDesc[]::new);
        code.invokedynamic(DynamicCallSiteDesc.of(
                call.bootstrapMethod(), call.name().stringValue(), call.typeSymbol(), arguments));
    }

    private ConstantDesc redirected(ConstantDesc argument) {
        if (!(argument instanceof DirectMethodHandleDesc handle)
                || handle.owner().isArray()) {
            return argument;
        }
        String descriptor = handle.owner().descriptorString();
        return standIns.find(
                        descriptor.substring(1, descriptor.length() - 1), handle.methodName(), handle.invocationType())
                .<ConstantDesc>map(standIn -> MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC, standIn, handle.methodName(), handle.invocationType()))
                .orElse(argument);
    }
}
