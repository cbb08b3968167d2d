using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>
/// Collects the methods of one feature for <see cref="ServerMethods"/>, while the fields that declare them are
/// initialized.
/// </summary>
internal sealed class MethodFamily
{
    private readonly List<RpcMethod> _methods = [];

    public IReadOnlyList<RpcMethod> Methods => _methods;

    /// <summary>Declares a method whose reply is a record.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(string name)
        where TRequest : IWireRecord<TRequest>
        where TReply : IWireRecord<TReply> => Add<TRequest, TReply>(name, WireCodecs.Record<TReply>());

    /// <summary>Declares a method with <see cref="RpcMethod.IsGrpc"/>.</summary>
    public RpcMethod<TRequest, TReply> AddGrpc<TRequest, TReply>(string name)
        where TRequest : IWireRecord<TRequest>
        where TReply : IWireRecord<TReply>
    {
        var method = new RpcMethod<TRequest, TReply>(name, WireCodecs.Record<TRequest>(), WireCodecs.Record<TReply>())
        {
            IsGrpc = true,
        };
        _methods.Add(method);
        return method;
    }

    /// <summary>Declares a method whose reply is a text, a number or a list.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(string name, WireCodec<TReply> reply)
        where TRequest : IWireRecord<TRequest> => Add(name, WireCodecs.Record<TRequest>(), reply);

    /// <summary>Declares a method whose request is no record either.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(
        string name,
        WireCodec<TRequest> request,
        WireCodec<TReply> reply
    )
    {
        var method = new RpcMethod<TRequest, TReply>(name, request, reply);
        _methods.Add(method);
        return method;
    }
}
