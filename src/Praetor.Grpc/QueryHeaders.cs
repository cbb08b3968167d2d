using System.Globalization;
using Grpc.Core;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Grpc;

/// <summary>The gRPC headers that carry a blocking query's options, and the reply's index and staleness.</summary>
internal static class QueryHeaders
{
    private const string MinIndex = "min-query-index";
    private const string WaitMax = "max-query-time";
    private const string AllowStale = "allow-stale";
    private const string Consistent = "require-consistent";
    private const string Index = "index";
    private const string KnownLeader = "knownleader";
    private const string LastContact = "lastcontact";

    /// <summary>The headers of a call: the token, and the options that are set.</summary>
    public static Metadata Build(QueryOptions query)
    {
        var headers = TokenHeader.Build(query.Token);
        (string Name, string Value)[] options =
        [
            (MinIndex, ToText(query.MinQueryIndex)),
            (WaitMax, ToText(query.MaxQueryTime)),
            (AllowStale, ToText(query.AllowStale)),
            (Consistent, ToText(query.RequireConsistent)),
        ];
        foreach (var (name, value) in options.Where(static it => it.Value is not ("0" or "0s" or "false")))
        {
            headers.Add(name, value);
        }

        return headers;
    }

    /// <summary>
    /// The query with the token and the options of the call. An option that cannot be read is not set.
    /// </summary>
    public static TQuery With<TQuery>(this TQuery query, ServerCallContext call)
        where TQuery : QueryOptions
    {
        var headers = call.GetHttpContext().Request.Headers;
        return query with
        {
            Token = call.Token(),
            MinQueryIndex = ParseNumber(headers[MinIndex]) ?? 0,
            MaxQueryTime = ParseDuration(headers[WaitMax]),
            AllowStale = headers[AllowStale] == "true",
            RequireConsistent = headers[Consistent] == "true",
        };
    }

    /// <summary>The headers of a reply.</summary>
    public static Metadata Build(QueryMeta reply) =>
        new()
        {
            { Index, ToText(reply.Index) },
            { KnownLeader, ToText(reply.KnownLeader) },
            { LastContact, ToText(reply.LastContact) },
            { "backend", "blocking-query" },
        };

    /// <summary>
    /// Copies the response headers into the reply. A Consul follower drops the headers when it forwards a call. The
    /// reply then keeps the index from its message, and reports a known leader.
    /// </summary>
    public static TReply With<TReply>(this TReply reply, Metadata headers)
        where TReply : QueryMeta =>
        reply with
        {
            Index = ParseNumber(headers.GetValue(Index)) ?? Math.Max(reply.Index, 1),
            KnownLeader = headers.GetValue(KnownLeader) != "false",
            LastContact = ParseDuration(headers.GetValue(LastContact)),
        };

    private static string ToText(ulong number) => number.ToString(CultureInfo.InvariantCulture);

    private static string ToText(bool flag) => flag ? "true" : "false";

    // A header is ASCII.
    private static string ToText(GoDuration duration) => duration.ToString().Replace('µ', 'u');

    private static ulong? ParseNumber(string? text) =>
        ulong.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static GoDuration ParseDuration(string? text) =>
        GoDuration.TryParse(text ?? "", out var duration, out _) ? duration : GoDuration.Zero;
}
