using Google.Protobuf;

namespace Praetor.Model.Encoded;

/// <summary>
/// A protobuf message in the state. Generated messages are mutable and the state's records are shared between threads,
/// so the message is copied on its way in and out. Fields of newer versions are kept.
/// </summary>
public sealed class StoredMessage<T>(T message)
    where T : IMessage<T>
{
    private readonly T _message = message.Clone();

    /// <summary>A copy that the caller may change.</summary>
    public T Copy() => _message.Clone();

    /// <summary>Reads a field without the cost of a copy.</summary>
    /// <param name="read">Must neither change the message nor keep a part of it.</param>
    public string ReadText(Func<T, string> read) => read(_message);

    /// <summary>
    /// The message's bytes: its fields in the order of their numbers, then those that this version does not know.
    /// </summary>
    public byte[] Encode() => _message.ToByteArray();
}
