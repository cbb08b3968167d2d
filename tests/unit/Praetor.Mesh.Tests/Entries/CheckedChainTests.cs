using System.Runtime.CompilerServices;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Entries;

public sealed class CheckedChainTests
{
    private readonly ConfigEntry _resolver = Entry("service-resolver", "web");

    /// <summary>Bug: each kept result could hold another version of a large entry.</summary>
    [Fact]
    public void Cached_chain_releases_a_deleted_config_entry_and_is_then_not_reused()
    {
        var defaults = CheckWithDefaults();

        GC.Collect();

        Assert.False(defaults.IsAlive);
        Assert.Equal("tcp", CheckedChain.Create(BuildSet(_resolver), "web", changed: null)?.Protocol);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference CheckWithDefaults()
    {
        var defaults = Entry("service-defaults", "web", "'Protocol':'http'");
        var chain = CheckedChain.Create(BuildSet(_resolver, defaults), "web", changed: null);
        Assert.Equal("http", chain?.Protocol);
        Assert.Same(chain, CheckedChain.Create(BuildSet(_resolver, defaults), "web", changed: null));
        return new WeakReference(defaults);
    }
}
