using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.Mesh.Tests.Entries;

/// <summary>Makes configuration entries, and sets of them, for tests.</summary>
internal static class TestEntries
{
    /// <summary>Gives every service without defaults the protocol HTTP.</summary>
    public static readonly ConfigEntry AllHttp = Entry("proxy-defaults", "global", "'Config':{'protocol':'http'}");

    /// <summary>A normalized entry, which need not be valid. Its fields are JSON with single quotes.</summary>
    public static ConfigEntry Entry(string kind, string name, string fields = "'Meta':{}")
    {
        var json = $"{{'Name':'{name}',{fields}}}".Replace('\'', '"');
        var writable = ConfigEntryKinds.FindWritable(kind);
        Assert.NotNull(writable);
        Assert.True(
            ConfigEntryText.TryRead(
                writable,
                (ObjectNode)JsonTree.ReadFirst(Encoding.UTF8.GetBytes(json)),
                out var entry,
                out var fault
            ),
            fault
        );
        return writable.Normalize(entry);
    }

    /// <summary>Of entries with the same kind and name, the first is found.</summary>
    public static EntrySet BuildSet(params IEnumerable<ConfigEntry> entries)
    {
        var found = entries.ToLookup(static it => (it.Kind, NameCase.Lower(it.Name)));
        return new(
            (kind, name) => found[(kind, NameCase.Lower(name))].FirstOrDefault(),
            kind => found.Where(it => it.Key.Kind == kind).Select(static it => it.First())
        );
    }
}
