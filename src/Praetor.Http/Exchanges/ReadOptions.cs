using System.Globalization;
using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

/// <summary>The options that all reads share, such as the datacenter, the consistency mode and the wait time.</summary>
internal readonly record struct ReadOptions
{
    public required string Datacenter { get; init; }

    public required string Token { get; init; }

    public ulong MinIndex { get; private init; }

    public GoDuration WaitMax { get; private init; }

    public bool Stale { get; private init; }

    public bool Consistent { get; private init; }

    public bool Cached { get; private init; }

    public GoDuration StaleMax { get; private init; }

    public GoDuration AgeMax { get; private init; }

    public bool MustRevalidate { get; private init; }

    public GoDuration StaleIfError { get; private init; }

    public string Filter { get; private init; }

    /// <summary>Parses the options. If they are invalid, returns false with Consul's error text.</summary>
    public static bool TryRead(
        ApiExchange exchange,
        string localDatacenter,
        out ReadOptions options,
        out string rejection
    )
    {
        var query = exchange.Query;
        rejection = "";
        options = new ReadOptions
        {
            Datacenter = GetDatacenter(query, localDatacenter),
            Token = exchange.Token,
            Stale = query.IsOn("stale"),
            Consistent = query.Has("consistent"),
            Cached = query.IsOn("cached"),
            Filter = query.Get("filter"),
        };
        if (!TryReadStaleMax(query, ref options, out rejection))
        {
            return false;
        }

        if (options.Stale && options.Consistent)
        {
            rejection = "Cannot specify ?stale with ?consistent, conflicting semantics.";
            return false;
        }

        if (options.Cached && options.Consistent)
        {
            rejection = "Cannot specify ?cached with ?consistent, conflicting semantics.";
            return false;
        }

        return TryReadWait(query, ref options, out rejection)
            && TryReadCacheControl(exchange.RequestHeaders.CacheControl.ToString(), ref options, out rejection);
    }

    /// <summary>Applies the agent's settings for caching and <c>discovery_max_stale</c>.</summary>
    /// <param name="config">The configuration.</param>
    /// <param name="exchange">The request, in which <c>?leader</c> overrides the default staleness.</param>
    public ReadOptions With(HttpConfig config, ApiExchange exchange)
    {
        var usesDefault =
            config.DiscoveryMaxStale > GoDuration.Zero
            && !Stale
            && !Consistent
            && !exchange.Query.Has("leader")
            && IsDiscovery(exchange.Target.Path.Span);
        return this with
        {
            Cached = Cached && config.UseCache,
            Stale = Stale || usesDefault,
            StaleMax = usesDefault ? config.DiscoveryMaxStale : StaleMax,
        };
    }

    /// <summary>Returns the parameter <c>datacenter</c>, or else <c>dc</c>, or else the local datacenter.</summary>
    public static string GetDatacenter(QueryParameters query, string localDatacenter) =>
        query.Get("datacenter") is { Length: > 0 } full ? full
        : query.Get("dc") is { Length: > 0 } named ? named
        : localDatacenter;

    /// <summary>The request with these options in it.</summary>
    public T ApplyTo<T>(T request)
        where T : QueryOptions =>
        (T)(
            request with
            {
                Token = Token,
                MinQueryIndex = MinIndex,
                MaxQueryTime = WaitMax,
                AllowStale = Stale,
                RequireConsistent = Consistent,
                UseCache = Cached,
                MaxStaleDuration = StaleMax,
                MaxAge = AgeMax,
                MustRevalidate = MustRevalidate,
                StaleIfError = StaleIfError,
                Filter = Filter,
            }
        );

    private static bool IsDiscovery(ReadOnlySpan<byte> path) =>
        path.StartsWith("/v1/catalog"u8) || path.StartsWith("/v1/health"u8);

    private static bool TryReadWait(QueryParameters query, ref ReadOptions options, out string rejection)
    {
        rejection = "";
        if (query.Get("wait") is { Length: > 0 } wait)
        {
            if (!GoDuration.TryParse(wait, out var waitMax, out _))
            {
                rejection = "Invalid wait time";
                return false;
            }

            options = options with { WaitMax = waitMax };
        }

        if (query.Get("index") is { Length: > 0 } index)
        {
            if (!ulong.TryParse(index, NumberStyles.None, CultureInfo.InvariantCulture, out var minIndex))
            {
                rejection = "Invalid index";
                return false;
            }

            options = options with { MinIndex = minIndex };
        }

        return true;
    }

    private static bool TryReadStaleMax(QueryParameters query, ref ReadOptions options, out string rejection)
    {
        rejection = "";
        if (query.Get("max_stale") is not { Length: > 0 } text)
        {
            return true;
        }

        if (!GoDuration.TryParse(text, out var staleMax, out _))
        {
            rejection = $"Invalid max_stale value {GoQuote.Quote(text)}";
            return false;
        }

        options = options with { StaleMax = staleMax, Stale = options.Stale || staleMax > GoDuration.Zero };
        return true;
    }

    private static bool TryReadCacheControl(string header, ref ReadOptions options, out string rejection)
    {
        rejection = "";
        foreach (var part in header.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            var directive = part.ToLowerInvariant();
            if (directive == "must-revalidate")
            {
                options = options with { MustRevalidate = true };
                continue;
            }

            var equals = directive.IndexOf('=', StringComparison.Ordinal);
            var name = equals < 0 ? directive : directive[..equals];
            if (equals < 0 || name is not ("max-age" or "stale-if-error"))
            {
                continue;
            }

            if (
                !long.TryParse(
                    directive.AsSpan(equals + 1),
                    NumberStyles.AllowLeadingSign,
                    CultureInfo.InvariantCulture,
                    out var seconds
                )
            )
            {
                rejection = "Invalid Cache-Control header.";
                return false;
            }

            if (name == "max-age")
            {
                options = options with
                {
                    AgeMax = GoDuration.FromSeconds(seconds),
                    MustRevalidate = options.MustRevalidate || seconds == 0,
                };
            }
            else
            {
                options = options with { StaleIfError = GoDuration.FromSeconds(seconds) };
            }
        }

        return true;
    }
}
