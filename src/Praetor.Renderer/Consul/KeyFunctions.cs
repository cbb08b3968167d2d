using System.Net;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.RestClient.Acl;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Consul;

/// <summary>The functions that read the KV store.</summary>
internal static class KeyFunctions
{
    private static readonly GoList NoPairs = new(ConsulTypes.Pairs, []);

    public static FunctionSet AddTo(FunctionSet functions, TemplateQueries queries)
    {
        object? FetchValue(string text, bool needsValue) =>
            text.Length == 0 ? null : queries.Fetch(KeyQuery(text, needsValue));

        GoList GetPairs(string text, bool isFlat, bool isSafe)
        {
            if (text.Length == 0 || ListQuery(text) is var query && queries.Fetch(query) is not GoList all)
            {
                return NoPairs;
            }

            var pairs = isFlat
                ? JsonRecords.ToList(
                    ConsulTypes.Pairs,
                    all.Items.OfType<GoStruct>()
                        .Where(static it => !it.Field<string>("Key").Contains('/', StringComparison.Ordinal))
                )
                : all;
            if (isSafe && pairs.Items.Count == 0)
            {
                queries.WaitFor(query);
            }

            return pairs;
        }

        return functions
            .Add("key", (string text) => FetchValue(text, needsValue: true) ?? "")
            .Add("keyExists", (string text) => FetchValue(text, needsValue: false) is not null)
            .Add(
                "keyOrDefault",
                (string text, string fallback) =>
                    FetchValue(text, needsValue: false) is string { Length: > 0 } value ? value : fallback
            )
            .Add("tree", (string text) => GetPairs(text, isFlat: false, isSafe: false))
            .Add("ls", (string text) => GetPairs(text, isFlat: true, isSafe: false))
            .Add("safeTree", (string text) => GetPairs(text, isFlat: false, isSafe: true))
            .Add("safeLs", (string text) => GetPairs(text, isFlat: true, isSafe: true));
    }

    /// <summary>The escaped path of a key's requests.</summary>
    public static string BuildPath(string key) => "/v1/kv/" + RequestPaths.Escape(key.StartsWith('/') ? key[1..] : key);

    /// <summary>The value of an entry, which the API gives in Base64.</summary>
    public static byte[] DecodeValue(JsonElement entry) =>
        entry.At("Value").IsAbsent() ? [] : entry.At("Value").GetBytesFromBase64();

    private static BlockingQuery KeyQuery(string argument, bool needsValue)
    {
        var text = new QueryText("kv.get", QueryText.Key, argument);
        return new BlockingQuery(
            $"{(needsValue ? "kv.block" : "kv.get")}({text["name"]}{text.Scope})",
            ServerKind.Consul,
            BuildPath(text["name"]),
            static json => json.Items().Select(static entry => GoString.FromBytes(DecodeValue(entry))).FirstOrDefault()
        )
        {
            Parameters = text.Parameters,
            EmptyStatus = HttpStatusCode.NotFound,
            NeedsValue = needsValue,
            IsShared = true,
        };
    }

    private static PrefixQuery ListQuery(string argument)
    {
        var text = new QueryText("kv.list", QueryText.Key, argument);
        var prefix = text["name"];
        return new PrefixQuery($"kv.list({prefix}{text.Scope})", prefix, json => GetPairs(json, prefix))
        {
            Parameters = [.. text.Parameters, ("recurse", "true")],
            Needs = [new RequiredRead("key", CleanPrefix(prefix), IsPrefix: true)],
            Permission = $"key:read on every key below {GoQuote.Quote(prefix)}",
            EmptyStatus = HttpStatusCode.NotFound,
            IsShared = true,
        };
    }

    /// <summary>The prefix that the agent reads, after it has redirected a path with repeated slashes.</summary>
    private static string CleanPrefix(string prefix) =>
        (
            string.Join('/', prefix.Split('/', StringSplitOptions.RemoveEmptyEntries))
            + (prefix.EndsWith('/') ? "/" : "")
        ).TrimStart('/');

    private static GoList GetPairs(JsonElement entries, string prefix) =>
        JsonRecords.ToList(
            ConsulTypes.Pairs,
            from entry in entries.Items()
            let path = entry.At("Key").Text()
            let key = (path.StartsWith(prefix, StringComparison.Ordinal) ? path[prefix.Length..] : path).TrimStart('/')
            where key.Length > 0 && !key.EndsWith('/')
            select JsonRecords.Record(
                ConsulTypes.Pair,
                entry,
                ("Path", path),
                ("Key", key),
                ("Value", GoString.FromBytes(DecodeValue(entry)))
            )
        );
}
