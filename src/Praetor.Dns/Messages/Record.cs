namespace Praetor.Dns.Messages;

/// <summary>A resource record of an answer (RFC 1035, section 4.1.3), before it is written.</summary>
/// <param name="Type">Its type.</param>
/// <param name="Ttl">The TTL in seconds.</param>
/// <param name="Owner">The owner name in wire format. Null means the queried name.</param>
/// <param name="Data">The record data before any names.</param>
/// <param name="Name">The first name in the record data.</param>
/// <param name="SecondName">The second name in the record data.</param>
/// <param name="Tail">The record data after the names.</param>
internal readonly record struct Record(
    RecordType Type,
    uint Ttl,
    byte[]? Owner,
    byte[]? Data = null,
    byte[]? Name = null,
    byte[]? SecondName = null,
    byte[]? Tail = null
)
{
    /// <summary>The class IN, which all our own records have.</summary>
    public const ushort Internet = 1;

    /// <summary>The record's class. In an OPT record, this field holds the sender's UDP payload size.</summary>
    public ushort Class { get; init; } = Internet;

    /// <summary>Whether it is an address or an alias.</summary>
    public bool LeadsToHost => Type is RecordType.A or RecordType.Aaaa or RecordType.Cname;

    public void Write(ref MessageWriter writer, ReadOnlySpan<byte> asked)
    {
        if (Owner is null)
        {
            writer.QueryName(asked);
        }
        else
        {
            writer.Name(Owner);
        }

        writer.RecordFields(Type, Class, Ttl, Data);
        if (Name is not null || SecondName is not null || Tail is not null)
        {
            WriteRestOfData(ref writer);
        }
    }

    private void WriteRestOfData(ref MessageWriter writer)
    {
        var lengthAt = writer.Length - (Data?.Length ?? 0) - 2;
        // Only the record types of RFC 1035 may have compressed names in their data (RFC 3597 section 4).
        var mayPoint = Type <= RecordType.Txt;
        if (Name is not null)
        {
            writer.Name(Name, mayPoint);
        }

        if (SecondName is not null)
        {
            writer.Name(SecondName, mayPoint);
        }

        writer.Bytes(Tail);
        writer.Patch(lengthAt, (ushort)(writer.Length - lengthAt - 2));
    }
}
