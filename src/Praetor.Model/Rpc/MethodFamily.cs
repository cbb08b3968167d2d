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

    /// <summary>Gives <see cref="RpcMethod.MayChangeAcls"/> to all methods of the family that are not reads.</summary>
    public bool ManagesAcls { get; init; }

    /// <summary>Declares a method whose reply is a record.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(string name, MethodTraits traits)
        where TRequest : IWireRecord<TRequest>
        where TReply : IWireRecord<TReply> => Add<TRequest, TReply>(name, traits, WireCodecs.Record<TReply>());

    /// <summary>Declares a method with <see cref="RpcMethod.IsGrpc"/>.</summary>
    public RpcMethod<TRequest, TReply> AddGrpc<TRequest, TReply>(string name, MethodTraits traits)
        where TRequest : IWireRecord<TRequest>
        where TReply : IWireRecord<TReply> =>
        Keep<TRequest, TReply>(
            new(name, traits, WireCodecs.Record<TRequest>(), WireCodecs.Record<TReply>()) { IsGrpc = true }
        );

    /// <summary>Declares a method with <see cref="RpcMethod.ChangesCatalog"/>.</summary>
    public RpcMethod<TRequest, EmptyReply> AddCatalogWrite<TRequest>(string name)
        where TRequest : IWireRecord<TRequest> =>
        Keep<TRequest, EmptyReply>(
            new(name, MethodTraits.Write, WireCodecs.Record<TRequest>(), WireCodecs.Record<EmptyReply>())
            {
                ChangesCatalog = true,
            }
        );

    /// <summary>Declares a method whose reply is a string, a number or a list.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(string name, MethodTraits traits, WireCodec<TReply> reply)
        where TRequest : IWireRecord<TRequest> => Add(name, traits, WireCodecs.Record<TRequest>(), reply);

    /// <summary>Declares a method with custom codecs for both the request and the reply.</summary>
    public RpcMethod<TRequest, TReply> Add<TRequest, TReply>(
        string name,
        MethodTraits traits,
        WireCodec<TRequest> request,
        WireCodec<TReply> reply
    ) => Keep<TRequest, TReply>(new(name, traits, request, reply) { MayChangeAcls = ManagesAcls && !traits.IsRead });

    private RpcMethod<TRequest, TReply> Keep<TRequest, TReply>(RpcMethod<TRequest, TReply> method)
    {
        _methods.Add(method);
        return method;
    }
}
