using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>A reply without fields, which only confirms success.</summary>
[WireRecord]
public sealed partial record EmptyReply;
