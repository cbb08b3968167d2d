using System.Text.Json.Nodes;
using Praetor.Registrator.Containers;
using Xunit;

namespace Praetor.Registrator.Tests;

public sealed class RecordingTests
{
    // The faults of gliderlabs/registrator that the recordings show: what it sent, and what is right.
    private static readonly Dictionary<string, (string Recorded, string Right)> Faults = new()
    {
        ["own-network"] = ("172.18.0.2", "192.0.2.10"),
        ["other-checks"] = ("""["nc -z""", """["/bin/sh","-c","nc -z"""),
        ["ipv6-check"] = ("fd00::5:8081", "[fd00::5]:8081"),
    };

    public static TheoryData<string> Rows =>
        [.. Scene.Recorded.Where(static row => row.Value["inspect"] is not null).Select(static row => row.Key)];

    [Theory]
    [MemberData(nameof(Rows))]
    public async Task Container_gets_the_recorded_services_once_and_loses_them_when_it_ends(string name)
    {
        var row = Scene.Recorded[name];
        var scene = new Scene([.. row["flags"]!.AsArray().Select(static flag => (string)flag!)]);
        var tags = await scene.Settings.Tags.ExecuteAsync(Scene.ToEngineJson(row["inspect"]!), new FakeWeb(), default);
        var container = scene.Run(Scene.ReadContainer(name) with { Tags = tags });
        var requests = row["onStart"]!.ToJsonString();
        if (Faults.TryGetValue(name, out var fault))
        {
            Assert.Contains(fault.Recorded, requests, StringComparison.Ordinal);
            requests = requests.Replace(fault.Recorded, fault.Right, StringComparison.Ordinal);
        }

        scene.Round();

        var recorded = JsonNode.Parse(requests)!.AsArray().Select(static request => Plain(request!["body"]));
        Assert.Equal(recorded.Order(), scene.Sent.Values.Select(Plain).Order());
        var log = row["log"]!.AsArray().Select(static line => (string)line!);
        Assert.Equal(log.Where(static it => it.StartsWith("ignored", StringComparison.Ordinal)), scene.Notes);
        Assert.Equal("", scene.Round());
        scene.Containers.Observe(new ContainerEvent.Ended(container.Id, 137), default);
        scene.Round();
        Assert.Empty(scene.Services);
    }

    [Fact]
    public void Recorded_events_of_a_container_are_understood()
    {
        var id = Scene.ReadContainer("plain").Id;
        var events = Scene.ToEngineJson(Scene.Recorded["engine"]["eventsOfPlain"]!).Items.Select(ContainerEvent.Parse);

        Assert.Equal(
            [new ContainerEvent.Changed(id), new ContainerEvent.Signalled(id, 9), new ContainerEvent.Ended(id, 137)],
            events.OfType<ContainerEvent>().Where(it => it.Id == id).Distinct()
        );
    }

    /// <summary>The JSON with sorted members, without empty ones and the mark.</summary>
    private static string Plain(JsonNode? node) =>
        node is JsonObject members
            ? "{"
                + string.Join(
                    ',',
                    from member in members
                    let value = Plain(member.Value)
                    where member.Key != "registrator" && value is not ("" or "[]" or "{}")
                    orderby member.Key
                    select $"{member.Key}:{value}"
                )
                + "}"
            : node?.ToJsonString() ?? "";
}
