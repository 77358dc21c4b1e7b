package patroni

import (
	"context"
	"fmt"
	"maps"
)

// ForgetCluster forgets a cluster that you have deleted, so that new pools can use a cluster that is created with this scope. Its existing pools
// lose their connections, and return ErrNotFound from then on. A cluster that the source still lists is found again.
func (w *Watcher) ForgetCluster(ctx context.Context, scope string) error {
	_, _, err := w.ask(ctx, request{Ask: "forget_cluster", Scope: scope}, true)
	return err
}

// lifetime tells a forgotten cluster from a later one with the same scope. Its pools and selections share it, so the Watcher keeps nothing about a
// forgotten cluster. The cause of the context is the error for the pools.
type lifetime struct {
	context.Context
	end context.CancelCauseFunc
}

func (l *lifetime) hasEnded() bool { return l != nil && l.Err() != nil }

// lifetimeOf is called with the lock held. An empty scope stands for the only cluster, before a pool has learned its name.
func (w *Watcher) lifetimeOf(scope string) *lifetime {
	if w.lifetimes[scope] == nil {
		ctx, end := context.WithCancelCause(context.Background())
		w.lifetimes[scope] = &lifetime{ctx, end}
	}
	return w.lifetimes[scope]
}

// dropPlaceholder is called with the lock held. While the source has no cluster, patctl reports an empty one without a name.
func (w *Watcher) dropPlaceholder() {
	if nameless := w.clusters[keyOf("", nil)]; nameless != nil && len(nameless.Members) == 0 {
		delete(w.clusters, keyOf("", nil))
	}
}

// dropCluster is called with the lock held.
func (w *Watcher) dropCluster(key clusterKey, wasOnlyCluster bool) {
	w.forgotten.Add(1)
	delete(w.clusters, key)
	// A cluster that was forgotten just before the source dropped it was found again, and is unknown now.
	maps.DeleteFunc(w.clusters, func(name clusterKey, one *Cluster) bool {
		return one.Kind == ClusterUnknown && w.lifetimes[name.scope] == nil
	})
	delete(w.permission.clusters, key)
	maps.DeleteFunc(w.cleared, func(pool poolKey, _ cleared) bool { return pool.clusterKey == key })
	w.probes.Range(func(probe, _ any) bool {
		if probe.(probeKey).cluster == key {
			w.probes.Delete(probe)
		}
		return true
	})
	ended := []string{key.scope}
	if wasOnlyCluster {
		ended = append(ended, "")
	}
	message := fmt.Sprintf("the cluster %q of this pool was forgotten. Create a new pool", key.scope)
	for _, scope := range ended {
		w.lifetimeOf(scope).end(&Error{Kind: ErrNotFound, Message: message, Delivery: NotSent})
		delete(w.lifetimes, scope)
	}
}
