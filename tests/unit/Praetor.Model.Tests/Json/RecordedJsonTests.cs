using System.Text;
using System.Text.Json;
using Praetor.Foundation.Wire;
using Xunit;

namespace Praetor.Model.Tests.Json;

/// <summary>
/// Goal: JSON as Consul 1.16.4 wrote and took it. Method: its responses decode and encode to the same text; requests
/// sent to it decode, or fail with the words with which it rejected them.
/// </summary>
public sealed class RecordedJsonTests
{
    public static TheoryData<string, string, string> Responses()
    {
        var data = new TheoryData<string, string, string>();
        foreach (var row in RecordedJson.Rows("json-answers.jsonl"))
        {
            data.Add(Text(row, "id"), Text(row, "type"), row.GetProperty("json").GetRawText());
        }

        return data;
    }

    public static TheoryData<string, string, string, string?> Requests()
    {
        var data = new TheoryData<string, string, string, string?>();
        foreach (var row in RecordedJson.Rows("json-requests.jsonl"))
        {
            data.Add(Text(row, "id"), Text(row, "type"), Text(row, "body"), row.GetProperty("error").GetString());
        }

        return data;
    }

    [Theory]
    [MemberData(nameof(Responses))]
    public void Responses_survive_a_round_trip_unchanged(string id, string type, string json)
    {
        var again = JsonRecords.All[type](Encoding.UTF8.GetBytes(json));
        Assert.Equal($"{id}: {json}", $"{id}: {again}");
    }

    [Theory]
    [MemberData(nameof(Requests))]
    public void Requests_are_taken_or_rejected_with_the_error_text_of_Consul(
        string id,
        string type,
        string body,
        string? error
    )
    {
        var rejection = Record.Exception(() => JsonRecords.All[type](Encoding.UTF8.GetBytes(body)));
        Assert.Equal($"{id}: {error}", $"{id}: {(rejection as JsonFormatException)?.Message ?? rejection?.ToString()}");
    }

    private static string Text(JsonElement row, string name) => row.GetProperty(name).GetString()!;
}
