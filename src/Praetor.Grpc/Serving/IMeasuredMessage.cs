namespace Praetor.Grpc.Serving;

/// <summary>
/// A message whose sender is paced by its bytes. The decoded form does not show them: fields can be unknown, or replace
/// each other.
/// </summary>
internal interface IMeasuredMessage
{
    /// <summary>The length on the wire; set by the code that decodes the message.</summary>
    int WireLength { get; set; }
}
