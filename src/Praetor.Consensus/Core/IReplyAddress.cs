namespace Praetor.Consensus.Core;

/// <summary>
/// Takes the reply to one request of another server. Implemented by the transport, which writes replies in the order of
/// the requests on their connection, and by the simulator.
/// </summary>
internal interface IReplyAddress
{
    /// <summary>Called once, by the loop that owns the core. It must not wait.</summary>
    void Reply(RaftMessage reply);
}
