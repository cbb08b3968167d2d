using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Goal: an agent of Consul receives from our servers what it receives from Consul's. Method: send recorded calls, and
/// compare all fields of the replies except indexes, times and hashes. IDs that a server chose are translated.
/// </summary>
public sealed partial class AclReplayTests
{
    // The recording is a sample. These calls depend on no call that it lacks.
    private static readonly int[] Replayed =
    [
        1,
        4,
        15,
        16,
        17,
        18,
        22,
        23,
        24,
        25,
        26,
        31,
        32,
        35,
        36,
        49,
        51,
        55,
        57,
        59,
        61,
        64,
        65,
        68,
        73,
        82,
        85,
        108,
    ];

    private readonly Dictionary<string, string> _ourIds = [];

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")]
    private static partial Regex Id { get; }

    [GeneratedRegex(
        """(?<=Index":|index: )\d+|(?<=(Time|LastContact)":)\{[^}]*\}|(?<=(Hash|ConsistencyLevel)":)"[^"]*"|rpc error making call: """
    )]
    private static partial Regex Varying { get; }

    [Fact]
    public void Recorded_calls_get_the_same_responses_as_from_Consul() =>
        AclDatacenter.Run(
            async servers =>
            {
                var calls = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Captures", "acl.jsonl"))
                    .Select(line => JsonElement.Parse(line))
                    .ToDictionary(call => $"{call.GetProperty("id")}");
                foreach (var call in Replayed.Select(number => calls[$"rpc-acl/{number:D4}"]))
                {
                    await (Task)ReplayAsync(
                        servers,
                        (dynamic?)ServerMethods.Find($"{call.GetProperty("method")}"),
                        call
                    );
                }
            },
            AclDatacenter.Settings with
            {
                InitialManagement = "",
            }
        );

    private async Task ReplayAsync<TRequest, TReply>(
        AclDatacenter servers,
        RpcMethod<TRequest, TReply> method,
        JsonElement call
    )
        where TRequest : notnull
    {
        var reader = new MsgPackReader(
            Encoding.Latin1.GetBytes(Translate(Encoding.Latin1.GetString(Bytes("request"))))
        );
        var request = method.RequestCodec.Read(ref reader);
        // A follower may lag behind the call before.
        var result = await servers.TryAsync(
            method,
            request is AclQuery read ? (TRequest)(object)(read with { AllowStale = false }) : request
        );
        var ours = result.Match(Describe, error => error.Text);
        var theirs = call.TryGetProperty("error", out var text)
            ? $"{text}"
            : Describe(method.DecodeReply(Bytes("reply")));
        foreach (var (their, our) in Id.Matches(theirs).Zip(Id.Matches(ours)))
        {
            _ourIds.TryAdd(their.Value, our.Value);
        }

        var (expected, actual) = (Varying.Replace(Translate(theirs), ""), Varying.Replace(ours, ""));
        Assert.True(expected == actual, $"{call.GetProperty("id")}\nConsul:  {expected}\nPraetor: {actual}");

        byte[] Bytes(string name) => Convert.FromHexString($"{call.GetProperty(name)}");
    }

    private static string Describe<T>(T reply) => JsonSerializer.Serialize(reply);

    private string Translate(string text) => Id.Replace(text, id => _ourIds.GetValueOrDefault(id.Value, id.Value));
}
