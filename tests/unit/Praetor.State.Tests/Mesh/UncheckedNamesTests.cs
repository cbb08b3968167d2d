using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>The checks skip intentions, gateways and compilations that a change cannot affect.</summary>
public sealed class UncheckedNamesTests
{
    private static readonly string[] Names = ["a", "b", "c", "d", "e", "A", "B"];

    private readonly StateStoreTesting _state = new();

    /// <summary>
    /// The plain checks get new copies of all config entries, without an index and without a history, so they can reuse nothing.
    /// Indirect references and other spellings leave invalid config entries in the store.
    /// </summary>
    [Fact]
    public void Each_change_has_the_result_of_checking_everything()
    {
        var faults = new List<string>();
        foreach (var seed in Enumerable.Range(0, 60))
        {
            var random = new Random(seed);
            var state = new StateStoreTesting();
            for (var step = 0; step < 200; step++)
            {
                var entry = Generate(random);
                var plain = CopyEntries(state.Now);
                var deletes = random.Next(5) == 0 && plain.Find(entry.Kind, entry.Name) is not null;
                var expected = deletes
                    ? EntryChecks.ValidateDeletion(plain, entry)
                    : EntryChecks.ValidateWrite(plain, entry);

                var actual = state.Apply(it =>
                    deletes ? it.DeleteConfigEntry(entry.Kind, entry.Name) : it.SetConfigEntry(entry)
                );

                Assert.Equal((seed, step, expected), (seed, step, actual.Rejection));
                faults.Add(expected ?? "");
            }
        }

        string[] kinds = ["inconsistent protocols", "L7 intentions", "listener protocol", "circular", "peer exported"];
        Assert.All(kinds, kind => Assert.Contains(faults, it => it.Contains(kind, StringComparison.Ordinal)));
    }

    [Fact]
    public void Invalid_chain_that_an_earlier_change_has_left_rejects_an_unrelated_change()
    {
        Assert.Null(Write(Redirect("b", "c")));
        Assert.Null(Write(Redirect("a", "b")));
        Assert.Null(Write(Defaults("c", "tcp")));
        Assert.Null(Write(Intentions("a", hasPermissions: false)));

        // The checks see a change only under its exact spelling, so they accept this one.
        Assert.Null(Write(Defaults("C", "http")));

        Assert.Contains("inconsistent protocols", Write(Defaults("other", "http")), StringComparison.Ordinal);
    }

    [Fact]
    public void Work_of_a_write_does_not_grow_with_unrelated_intentions_and_gateways()
    {
        var allocated = new List<long>();
        for (var n = 0; n < 300; n++)
        {
            Assert.Null(Write(Intentions($"app{n}", hasPermissions: false)));
            Assert.Null(Write(Ingress($"gateway{n}", $"app{n}", "tcp")));
            var before = GC.GetAllocatedBytesForCurrentThread();
            Assert.Null(Write(Defaults($"app{n}", "tcp")));
            allocated.Add(GC.GetAllocatedBytesForCurrentThread() - before);
        }

        Assert.InRange(allocated[^1], 0, 2 * allocated[2]);
    }

    private string? Write(ConfigEntry entry) => _state.Apply(it => it.SetConfigEntry(entry)).Rejection;

    private static EntrySet CopyEntries(StateView view)
    {
        List<ConfigEntry> all = [.. view.ConfigEntries(null).Value.Select(static it => it.WithIndexes(1, 1))];
        return new(
            (kind, name) => all.Find(it => it.Kind == kind && NameCase.Same(it.Name, name)),
            kind => all.Where(it => it.Kind == kind)
        );
    }

    private static ConfigEntry Generate(Random random)
    {
        var (name, other) = (Names[random.Next(Names.Length)], Names[random.Next(Names.Length)]);
        var protocol = random.Next(3) == 0 ? "tcp" : "http";
        return random.Next(20) switch
        {
            < 5 => Defaults(name, protocol),
            < 8 => Redirect(name, other),
            < 10 => ConfigEntry.Create(
                ConfigEntryKinds.ServiceSplitter,
                new ServiceSplitter { Name = name, Splits = [new() { Weight = 100, Service = other }] }
            ),
            10 => ConfigEntry.Create(
                ConfigEntryKinds.ServiceRouter,
                new ServiceRouter { Name = name, Routes = [new() { Destination = new() { Service = other } }] }
            ),
            < 16 => Intentions(name, hasPermissions: random.Next(2) == 0),
            < 18 => Ingress(name, other, protocol),
            18 => ConfigEntry.Create(
                ConfigEntryKinds.ProxyDefaults,
                new ProxyDefaults
                {
                    Config = new SortedList<string, object?> { ["protocol"] = protocol, ["comment"] = name },
                }.Normalize()
            ),
            _ => ConfigEntry.Create(
                ConfigEntryKinds.ExportedServices,
                new ExportedServices
                {
                    Name = "default",
                    Services = [new() { Name = name, Consumers = [new() { Peer = "east" }] }],
                }
            ),
        };
    }

    private static ConfigEntry Defaults(string name, string protocol) =>
        ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = name, Protocol = protocol });

    private static ConfigEntry Redirect(string name, string to) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceResolver,
            new ServiceResolver
            {
                Name = name,
                Redirect = new() { Service = to },
            }
        );

    private static ConfigEntry Intentions(string name, bool hasPermissions) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceIntentions,
            new ServiceIntentions
            {
                Name = name,
                Sources = [new() { Name = "web", Permissions = hasPermissions ? [new() { Action = "allow" }] : null }],
            }
        );

    private static ConfigEntry Ingress(string name, string service, string protocol) =>
        ConfigEntry.Create(
            ConfigEntryKinds.IngressGateway,
            new IngressGateway
            {
                Name = name,
                Listeners =
                [
                    new()
                    {
                        Port = 80,
                        Protocol = protocol,
                        Services = [new() { Name = service }],
                    },
                ],
            }
        );
}
