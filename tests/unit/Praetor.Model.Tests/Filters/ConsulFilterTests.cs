using System.Text.Json;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Xunit;

namespace Praetor.Model.Tests.Filters;

/// <summary>
/// Goal: filters match what they match in Consul, and are rejected with the same words. Method: <c>peer filter</c>
/// (tests/end-to-end/go-partner) evaluated the expressions of <c>cases.jsonl</c> over <c>records.json</c> with the library
/// that Consul uses. To add a case, write a line with its type and filter and run
/// <c>peer filter records.json &lt;cases.jsonl</c> for the results.
/// </summary>
public sealed class ConsulFilterTests
{
    private static readonly Dictionary<string, Func<string, string>> Evaluate = new(StringComparer.Ordinal)
    {
        ["node"] = Evaluator<Node>("node"),
        ["service"] = Evaluator<NodeService>("service"),
        ["check"] = Evaluator<HealthCheck>("check"),
        ["instance"] = Evaluator<CheckServiceNode>("instance"),
    };

    [Fact]
    public void Filters_match_what_they_match_in_Consul()
    {
        var differences = new List<string>();
        foreach (var line in File.ReadLines(GetPath("cases.jsonl")))
        {
            using var document = JsonDocument.Parse(line);
            var it = document.RootElement;
            var wanted =
                it.TryGetProperty("error", out var error) ? error.GetString()!
                : it.TryGetProperty("matches", out var matches) ? matches.GetRawText()
                : "[]";
            var actual = Evaluate[it.GetProperty("type").GetString()!](it.GetProperty("filter").GetString()!);
            if (actual != wanted)
            {
                differences.Add($"{line}\n  is {actual}");
            }
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences.Take(20)));
    }

    private static Func<string, string> Evaluator<T>(string type)
        where T : class, IFilterRecord<T>, IJsonRecord<T>
    {
        using var document = JsonDocument.Parse(File.ReadAllBytes(GetPath("records.json")));
        T[] records =
        [
            .. document
                .RootElement.GetProperty(type)
                .EnumerateArray()
                .Select(record => GoJson.Decode<T>(JsonSerializer.SerializeToUtf8Bytes(record))),
        ];
        return text =>
            RecordFilter.TryRead<T>(text, CancellationToken.None, out var filter, out var error)
                ? $"[{string.Join(',', filter.Apply(records).Select(record => Array.IndexOf(records, record)))}]"
                : error.Message;
    }

    private static string GetPath(string name) => Path.Combine(AppContext.BaseDirectory, "Filters", name);
}
