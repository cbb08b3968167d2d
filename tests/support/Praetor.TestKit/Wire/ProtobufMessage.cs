using Google.Protobuf;

namespace Praetor.TestKit.Wire;

/// <summary>
/// Reads and makes protobuf messages by field number, so that a test does not depend on the <c>.proto</c> file that it
/// checks.
/// </summary>
public sealed class ProtobufMessage
{
    private readonly List<(int Field, ulong Number, ByteString Bytes)> _fields = [];

    public ProtobufMessage(byte[] bytes)
    {
        using var input = new CodedInputStream(bytes);
        for (var tag = input.ReadTag(); tag != 0; tag = input.ReadTag())
        {
            var field = WireFormat.GetTagFieldNumber(tag);
            _fields.Add(
                WireFormat.GetTagWireType(tag) switch
                {
                    WireFormat.WireType.Varint => (field, input.ReadUInt64(), ByteString.Empty),
                    WireFormat.WireType.Fixed32 => (field, input.ReadFixed32(), ByteString.Empty),
                    WireFormat.WireType.Fixed64 => (field, input.ReadFixed64(), ByteString.Empty),
                    _ => (field, 0, input.ReadBytes()),
                }
            );
        }
    }

    /// <summary>A field with a text; nothing if it is empty.</summary>
    public static byte[] Field(int number, string text) =>
        text.Length == 0 ? [] : Field(number, ByteString.CopyFromUtf8(text).ToByteArray());

    /// <summary>A field with a message.</summary>
    public static byte[] Field(int number, byte[] message)
    {
        using var bytes = new MemoryStream();
        using (var output = new CodedOutputStream(bytes, leaveOpen: true))
        {
            output.WriteTag(number, WireFormat.WireType.LengthDelimited);
            output.WriteBytes(ByteString.CopyFrom(message));
        }

        return bytes.ToArray();
    }

    public bool Has(int field) => _fields.Exists(it => it.Field == field);

    /// <summary>A whole number, or the bits of a floating-point one; 0 if the field is missing.</summary>
    public ulong Number(int field) => _fields.FindLast(it => it.Field == field).Number;

    /// <summary>Empty if the field is missing, as are a text and a message.</summary>
    public byte[] Bytes(int field) => _fields.FindLast(it => it.Field == field).Bytes?.ToByteArray() ?? [];

    public string Text(int field) => System.Text.Encoding.UTF8.GetString(Bytes(field));

    public ProtobufMessage Message(int field) => new(Bytes(field));

    /// <summary>The messages of a repeated field.</summary>
    public IReadOnlyList<T> List<T>(int field, Func<ProtobufMessage, T> read) =>
        [.. _fields.Where(it => it.Field == field).Select(it => read(new ProtobufMessage(it.Bytes.ToByteArray())))];
}
