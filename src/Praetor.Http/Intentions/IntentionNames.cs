using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Intentions;

/// <summary>
/// Reads the services that parameters name: <c>name</c>, <c>namespace/name</c>, <c>partition/namespace/name</c>, and
/// for the source of an intention that is read also <c>peer:peer/name</c>. Errors have Consul's texts.
/// </summary>
internal static class IntentionNames
{
    private const string PeerPrefix = "peer:";

    /// <summary>The parameters <c>source</c> and <c>destination</c>.</summary>
    public static RpcResult<IntentionQueryExact> ParseSourceAndDestination(QueryParameters query, bool allowsPeer)
    {
        if ((ValidateNotMissing(query, "source") ?? ValidateNotMissing(query, "destination")) is { } missing)
        {
            return missing;
        }

        var text = query.Get("source");
        var hasPeer = allowsPeer && text.StartsWith(PeerPrefix, StringComparison.Ordinal);
        if (
            !Read("source", hasPeer ? text[PeerPrefix.Length..] : text).TryGet(out var source, out var error)
            || !Read("destination", query.Get("destination")).TryGet(out var destination, out error)
        )
        {
            return error;
        }

        // The peer name is the first segment, in place of the partition or namespace.
        var peer =
            !hasPeer || !text.Contains('/', StringComparison.Ordinal) ? ""
            : source.Partition.Length > 0 ? source.Partition
            : source.Namespace;
        return hasPeer && peer.Length == 0
            ? Invalid("source", text, "a peer and a service must be specified")
            : new IntentionQueryExact
            {
                SourcePeer = peer,
                SourceName = source.Name,
                DestinationName = destination.Name,
            };
    }

    /// <summary>The parameters <c>by</c> and <c>name</c>.</summary>
    public static RpcResult<IntentionQueryMatch> ParseMatch(QueryParameters query)
    {
        var by = query.Get("by");
        var rejection = by is IntentionQueryMatch.BySource or IntentionQueryMatch.ByDestination
            ? ValidateNotMissing(query, "name")
            : ValidateNotMissing(query, "by")
                ?? RpcError.Invalid("'by' parameter must be one of 'source' or 'destination'");
        var names = query.All("name").Select(static it => Read("name", it)).ToList();
        return
            (rejection ?? names.Select(static it => it.Error).FirstOrDefault(static it => it is not null)) is { } error
            ? error
            : new IntentionQueryMatch { Type = by, Entries = names.ConvertAll(static it => it.Value) };
    }

    private static RpcResult<IntentionMatchEntry> Read(string parameter, string text) =>
        text.Split('/', 4) switch
        {
            _ when text.StartsWith(PeerPrefix, StringComparison.Ordinal) => Invalid(
                parameter,
                text,
                "cannot specify a peer here"
            ),
            [var name] => new IntentionMatchEntry { Namespace = Intention.DefaultNamespace, Name = name },
            [var space, var name] => new IntentionMatchEntry { Namespace = space, Name = name },
            [var partition, var space, var name] => new IntentionMatchEntry
            {
                Partition = partition,
                Namespace = space,
                Name = name,
            },
            _ => Invalid(parameter, text, "input can contain at most two '/'"),
        };

    private static RpcError? ValidateNotMissing(QueryParameters query, string parameter) =>
        query.Has(parameter) ? null : RpcError.Invalid($"required query parameter '{parameter}' not set");

    private static RpcError Invalid(string parameter, string text, string fault) =>
        RpcError.Invalid($"{parameter} {GoQuote.Quote(text)} is invalid: {fault}");
}
