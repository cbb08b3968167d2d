using System.Text.Json;

namespace Praetor.Foundation.Wire;

/// <summary>
/// A record with a form in Consul's JSON. Praetor.Generators writes both methods for a partial record that carries
/// <see cref="JsonRecordAttribute"/>. Bodies from clients go through <c>GoJson.Decode</c> in Praetor.Model, which
/// checks the grammar first, with Go's error text.
/// </summary>
/// <typeparam name="TSelf">The record itself.</typeparam>
public interface IJsonRecord<TSelf>
    where TSelf : IJsonRecord<TSelf>
{
    /// <summary>Appends the record as an object, its members in Consul's order.</summary>
    void WriteJson(Utf8JsonWriter writer);

    /// <summary>
    /// Reads the object at the reader's current token; leaves the reader on its last token. As in Go, the object is
    /// read into a record that exists: members that the object does not have keep their values.
    /// </summary>
    /// <param name="reader">Positioned on the value's first token.</param>
    /// <param name="defaults">
    /// Supplies the values of missing members, and is not changed. Null means an empty record.
    /// </param>
    /// <exception cref="JsonFormatException">The value is not a valid record. The message matches Go's.</exception>
    static abstract TSelf ReadJson(ref Utf8JsonReader reader, TSelf? defaults = default);
}
