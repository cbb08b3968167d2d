using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>The normalization and validation that the record of each writable config entry kind implements.</summary>
/// <typeparam name="TSelf">The record itself.</typeparam>
public interface IConfigEntryRecord<TSelf> : IWireRecord<TSelf>, IJsonRecord<TSelf>, IShapedRecord
    where TSelf : IConfigEntryRecord<TSelf>
{
    /// <summary>
    /// Returns the config entry as it is stored, with derived fields and with values in Consul's canonical form.
    /// </summary>
    TSelf Normalize();

    /// <summary>
    /// Returns Consul's validation error for the normalized config entry, or null if it is valid. Other config entries
    /// are not considered.
    /// </summary>
    string? Fault();
}
