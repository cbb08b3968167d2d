using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The rules of a kind of configuration entries that clients can write, on the record of that kind.
/// </summary>
/// <typeparam name="TSelf">The record itself.</typeparam>
public interface IConfigEntryRecord<TSelf> : IWireRecord<TSelf>, IJsonRecord<TSelf>, IShapedRecord
    where TSelf : IConfigEntryRecord<TSelf>
{
    /// <summary>
    /// The entry as it is stored: with derived fields, and with values in the one form that Consul stores.
    /// </summary>
    TSelf Normalize();

    /// <summary>
    /// Why the normalized entry is not allowed, in Consul's words; null if it is. It sees no other entries.
    /// </summary>
    string? Fault();
}
