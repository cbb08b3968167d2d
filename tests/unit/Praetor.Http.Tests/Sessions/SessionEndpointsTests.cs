using System.Net;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Sessions;
using Xunit;

namespace Praetor.Http.Tests.Sessions;

/// <summary>
/// Goal: every member of a session's body does what it does in Consul when it is absent, null, empty, zero or of
/// another type. Expectations: the recordings of Consul 1.16.4 (golden scenarios session_basic, session_bad,
/// session_locks), reports of users, and the rules of Go's encoding/json for a body that is read into Consul's
/// defaults.
/// </summary>
public sealed class SessionEndpointsTests
{
    private const string Serf = "serfHealth";

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("""{"Unknown": 1}""")]
    [InlineData("""{"Node": null}""")]
    [InlineData("""{"Name": null}""")]
    [InlineData("""{"Behavior": null}""")]
    [InlineData("""{"TTL": null}""")]
    [InlineData("""{"LockDelay": null}""")]
    [InlineData("""{"LockDelay": 1, "LockDelay": null}""")]
    [InlineData("""{"Checks": ["serfHealth"]}""")]
    [InlineData("""{"ServiceChecks": null}""")]
    public async Task Body_without_settings_gives_the_default_session(string body)
    {
        var session = await SubmitSessionAsync(body);

        Assert.Equal(("alpha", "", "release", ""), (session.Node, session.Name, session.Behavior, session.Ttl));
        Assert.Equal(GoDuration.FromSeconds(15), session.LockDelay);
        Assert.Equal([Serf], session.NodeChecks);
        Assert.Null(session.Checks);
        Assert.Null(session.ServiceChecks);
    }

    [Theory]
    [InlineData("0", 0)]
    [InlineData("true", 0)]
    [InlineData("[]", 0)]
    [InlineData("{}", 0)]
    [InlineData("3", 3_000_000_000)]
    [InlineData("1.5", 1_000_000_000)]
    [InlineData("-1", -1_000_000_000)]
    [InlineData("999", 999_000_000_000)]
    [InlineData("1000", 1000)]
    [InlineData("20000000000", 20_000_000_000)]
    [InlineData("\"0s\"", 0)]
    [InlineData("\"0\"", 0)]
    [InlineData("\"100ms\"", 100_000_000)]
    [InlineData("\"61s\"", 61_000_000_000)]
    [InlineData("\"500ns\"", 500_000_000_000)]
    [InlineData("\"-1s\"", -1_000_000_000_000_000_000)]
    public async Task Lock_delay_below_1000_counts_as_seconds(string delay, long nanoseconds) =>
        Assert.Equal(new GoDuration(nanoseconds), (await SubmitSessionAsync($"{{\"LockDelay\": {delay}}}")).LockDelay);

    [Theory]
    [InlineData("""{"Checks": []}""", "", null)]
    [InlineData("""{"Checks": null}""", "", null)]
    [InlineData("""{"NodeChecks": []}""", "", null)]
    [InlineData("""{"NodeChecks": null}""", null, null)]
    [InlineData("""{"NodeChecks": ["a"]}""", "a", null)]
    [InlineData("""{"Checks": ["a"]}""", Serf, "a")]
    [InlineData("""{"Checks": ["serfHealth", "a"]}""", Serf, "serfHealth,a")]
    [InlineData("""{"NodeChecks": ["a"], "Checks": ["b"]}""", "a", "b")]
    [InlineData("""{"NodeChecks": ["a"], "Checks": null}""", "", null)]
    public async Task Session_accepts_NodeChecks_and_legacy_Checks(string body, string? nodeChecks, string? checks)
    {
        var session = await SubmitSessionAsync(body);

        Assert.Equal((nodeChecks, checks), (Joined(session.NodeChecks), Joined(session.Checks)));
    }

    [Theory]
    [InlineData("""{"Node": ""}""")]
    [InlineData("""{"node": "x", "NODE": ""}""")]
    public async Task Empty_node_name_is_passed_to_the_server_for_validation(string body) =>
        Assert.Equal("", (await SubmitSessionAsync(body)).Node);

    [Theory]
    [InlineData("""{"LockDelay": ""}""", "time: invalid duration \"\"")]
    [InlineData("""{"LockDelay": "xyz"}""", "time: invalid duration \"xyz\"")]
    [InlineData("""{"TTL": 0}""", "json: cannot unmarshal number into Go struct field .Alias.TTL of type string")]
    [InlineData("""{"Name": false}""", "json: cannot unmarshal bool into Go struct field .Alias.Name of type string")]
    [InlineData("""{"Node": []}""", "json: cannot unmarshal array into Go struct field .Alias.Node of type string")]
    [InlineData(
        """{"Behavior": {}}""",
        "json: cannot unmarshal object into Go struct field .Alias.Behavior of type string"
    )]
    [InlineData(
        """{"Checks": ""}""",
        "json: cannot unmarshal string into Go struct field .Alias.Checks of type []types.CheckID"
    )]
    [InlineData(
        """{"NodeChecks": ""}""",
        "json: cannot unmarshal string into Go struct field .Alias.NodeChecks of type []string"
    )]
    [InlineData(
        """{"ServiceChecks": {}}""",
        "json: cannot unmarshal object into Go struct field .Alias.ServiceChecks of type []structs.ServiceCheck"
    )]
    [InlineData(" ", "EOF")]
    public async Task Value_of_another_type_is_rejected_with_the_error_text_of_Go(string body, string rejection)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "never");
        using var response = await agent.Client.PutAsync("/v1/session/create", new StringContent(body, Encoding.UTF8));

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal("Request decode failed: " + rejection, await response.Content.ReadAsStringAsync());
        Assert.Empty(agent.Requests);
    }

    private static string? Joined(IReadOnlyList<string>? list) => list is null ? null : string.Join(",", list);

    /// <summary>The session that a body asks the server for.</summary>
    private static async Task<Session> SubmitSessionAsync(string body)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "id");
        using var response = await agent.Client.PutAsync("/v1/session/create", new StringContent(body, Encoding.UTF8));

        Assert.Equal(
            "{\"ID\":\"id\"}",
            (await response.Content.ReadAsStringAsync()).ReplaceLineEndings("").Replace(" ", "")
        );
        return Assert.IsType<SessionRequest>(Assert.Single(agent.Requests)).Session;
    }
}
