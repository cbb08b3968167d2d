using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;

namespace Praetor.State.Tests.Mesh;

/// <summary>The changes of single intentions, as the log has them.</summary>
internal static class IntentionChanges
{
    extension(StateTransaction transaction)
    {
        public WriteOutcome CreateIntention(string destination, StoredRecord<IntentionSource> source) =>
            transaction.MutateIntention(
                IntentionRequest.Create,
                new()
                {
                    Destination = new() { Name = destination },
                    Value = source,
                }
            );

        public WriteOutcome UpsertIntention(string destination, StoredRecord<IntentionSource> source) =>
            transaction.MutateIntention(
                IntentionRequest.Upsert,
                new()
                {
                    Destination = new() { Name = destination },
                    Value = source,
                }
            );

        public WriteOutcome DeleteIntention(string destination, string source) =>
            transaction.MutateIntention(
                IntentionRequest.Delete,
                new()
                {
                    Destination = new() { Name = destination },
                    Source = new() { Name = source },
                }
            );
    }
}
