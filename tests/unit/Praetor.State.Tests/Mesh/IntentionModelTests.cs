using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.TestKit;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>
/// Writes and deletes random intentions, and compares matches and decisions with a model that knows no precedence: a
/// map from source and destination to the action, which is asked four times.
/// </summary>
public sealed class IntentionModelTests
{
    private static readonly string[] Names = ["a", "ab", "b", "*"];

    private readonly StateStoreTesting _state = new();
    private readonly Dictionary<(string Source, string Destination), string> _model = [];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Matches_and_decisions_equal_those_of_a_naive_model(int seed)
    {
        var random = new Random(TestSeeds.Shift(seed));
        var http = new ProxyDefaults
        {
            Name = ProxyDefaults.Global,
            Config = new Dictionary<string, object?> { ["protocol"] = "http" },
        };
        _state.Apply(it => it.SetConfigEntry(ConfigEntry.Create(ConfigEntryKinds.ProxyDefaults, http)));
        for (var step = 0; step < 100; step++)
        {
            Change(
                random.GetItems(Names, 1)[0],
                random.GetItems(Names, 1)[0],
                random.GetItems(["allow", "deny", "L7", "delete", "delete"], 1)[0]
            );
            foreach (var name in Names.Append("other"))
            {
                AssertMatch(_state.Now.IntentionsTo(null, name), it => it.Destination == name || it.Destination == "*");
                AssertMatch(_state.Now.IntentionsFrom(null, name), it => it.Source == name || it.Source == "*");
                Assert.All(Names.Append("other"), source => AssertDecision(source, name));
            }
        }
    }

    private void Change(string source, string destination, string action)
    {
        if (action == "delete")
        {
            _state.Apply(it => it.DeleteIntention(destination, source));
            _model.Remove((source, destination));
            return;
        }

        var value =
            action == "L7"
                ? new IntentionSource
                {
                    Name = source,
                    Permissions =
                    [
                        new()
                        {
                            Action = "allow",
                            Http = new() { PathPrefix = "/" },
                        },
                    ],
                }
                : new IntentionSource { Name = source, Action = action };
        var isValid = action != "L7" || destination != "*";
        Assert.Equal(isValid, _state.Apply(it => it.UpsertIntention(destination, new(value))).IsDone);
        if (isValid)
        {
            _model[(source, destination)] = action;
        }
    }

    private void AssertMatch(IReadOnlyList<Intention> found, Func<(string Source, string Destination), bool> applies) =>
        Assert.Equal(
            _model
                .Keys.Where(applies)
                .OrderBy(static it => (it.Destination == "*", it.Source == "*"))
                .ThenBy(static it => $"{it.Source} {it.Destination}", StringComparer.Ordinal),
            found.Select(static it => (it.SourceName, it.DestinationName))
        );

    private void AssertDecision(string source, string destination)
    {
        var action =
            _model.GetValueOrDefault((source, destination))
            ?? _model.GetValueOrDefault(("*", destination))
            ?? _model.GetValueOrDefault((source, "*"))
            ?? _model.GetValueOrDefault(("*", "*"));
        var deciding = IntentionSet.Deciding(_state.Now.IntentionsTo(null, destination), source, destination);
        Assert.Equal(action is "allow", IntentionSet.AllowsConnection(deciding, byDefault: false));
        Assert.Equal(action is "allow" or null, IntentionSet.AllowsConnection(deciding, byDefault: true));
    }
}
