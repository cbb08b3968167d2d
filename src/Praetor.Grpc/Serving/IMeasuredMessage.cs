namespace Praetor.Grpc.Serving;

/// <summary>
/// A message whose sender is rate limited by bytes. The decoded message does not show its wire size, because fields can
/// be unknown or overwritten.
/// </summary>
internal interface IMeasuredMessage
{
    /// <summary>The length on the wire; set by the code that decodes the message.</summary>
    int WireLength { get; set; }
}
