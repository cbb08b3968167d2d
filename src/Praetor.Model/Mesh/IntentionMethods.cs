using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The methods for single intentions: <c>Intention.*</c>.</summary>
public static class IntentionMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>
    /// Changes one intention and returns its ID. The ID is empty for an intention that is identified by its services.
    /// </summary>
    public static readonly RpcMethod<IntentionRequest, string> Apply = Family.Add<IntentionRequest, string>(
        "Intention.Apply",
        MethodTraits.Write,
        WireCodecs.Text
    );

    /// <summary>One intention, by its ID or by its two services.</summary>
    public static readonly RpcMethod<IntentionQueryRequest, IndexedIntentions> Get = Family.Add<
        IntentionQueryRequest,
        IndexedIntentions
    >("Intention.Get", MethodTraits.Read);

    /// <summary>Lists all intentions in order of precedence.</summary>
    public static readonly RpcMethod<IntentionListRequest, IndexedIntentions> List = Family.Add<
        IntentionListRequest,
        IndexedIntentions
    >("Intention.List", MethodTraits.Read);

    /// <summary>The intentions that apply to services as sources or as destinations.</summary>
    public static readonly RpcMethod<IntentionQueryRequest, IndexedIntentionMatches> Match = Family.Add<
        IntentionQueryRequest,
        IndexedIntentionMatches
    >("Intention.Match", MethodTraits.Read);

    /// <summary>Whether one service may connect to another.</summary>
    public static readonly RpcMethod<IntentionQueryRequest, IntentionCheckResponse> Check = Family.Add<
        IntentionQueryRequest,
        IntentionCheckResponse
    >("Intention.Check", MethodTraits.Read);
}
