package main

import (
	"database/sql"
	"database/sql/driver"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"
	"libpatroni.internal/patroni"
	"libpatroni.internal/patroni/pgxhook"
)

const poolSize = " pool_max_conns=4"

var statement = setting("STATEMENT")

func followingPool() *pgxpool.Pool {
	config := must(pgxpool.ParseConfig(setting("LOGIN") + poolSize))
	pgxhook.Follow(config, watch(), patroni.Primary)
	return must(pgxpool.NewWithConfig(ctx, config))
}

func plainPool() *pgxpool.Pool { return must(pgxpool.New(ctx, setting("PLAIN_LOGIN")+poolSize)) }

// lengthOfValue sends the statement as text, like PQexec.
func lengthOfValue(pool *pgxpool.Pool) int {
	connection := must(pool.Acquire(ctx))
	defer connection.Release()
	return len(must(connection.Conn().PgConn().Exec(ctx, statement).ReadAll())[0].Rows[0][0])
}

func query(pool *pgxpool.Pool) call {
	return func() string {
		var value string
		check(pool.QueryRow(ctx, statement).Scan(&value))
		return strconv.Itoa(len(value))
	}
}

// compete is that of bench/calls_cpp/sql.cpp.
func compete(pool *pgxpool.Pool) call {
	return func() string {
		var total atomic.Int64
		var group sync.WaitGroup
		for range 16 {
			group.Go(func() {
				for range 100 {
					total.Add(int64(lengthOfValue(pool)))
				}
			})
		}
		group.Wait()
		return strconv.FormatInt(total.Load(), 10)
	}
}

func connect(connector driver.Connector) call {
	db := sql.OpenDB(connector)
	db.SetMaxIdleConns(0)
	return func() string {
		var value string
		check(db.QueryRowContext(ctx, statement).Scan(&value))
		return strconv.Itoa(len(value))
	}
}

var openConnector = new(stdlib.Driver).OpenConnector

// sqlCalls need PostgreSQL. Each returns the length of the selected value.
var sqlCalls = calls{
	"query":         func() call { return query(followingPool()) },
	"plain_query":   func() call { return query(plainPool()) },
	"compete":       func() call { return compete(followingPool()) },
	"plain_compete": func() call { return compete(plainPool()) },
	"connect": func() call {
		return connect(must(patroni.NewConnector(watch(), openConnector, setting("LOGIN"), patroni.Primary)))
	},
	"plain_connect": func() call { return connect(must(openConnector(setting("PLAIN_LOGIN")))) },
}
